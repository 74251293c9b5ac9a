kubectl set resources deployment printer -n press --requests=cpu=200m
kubectl autoscale deployment printer -n press --min=2 --max=6 --cpu=60%
kubectl patch hpa printer -n press -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":30}}}}'
cat > archive.yaml <<END
spec:
  template:
    spec:
      nodeSelector: null
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: { matchLabels: { app: archive } }
END
kubectl patch deployment archive -n press --patch-file archive.yaml
