kubectl set resources deployment query-api -n search --requests=cpu=200m
kubectl autoscale deployment query-api -n search --min=2 --max=6 --cpu=60%
kubectl patch hpa query-api -n search -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":30}}}}'
cat > cache.yaml <<END
spec:
  template:
    spec:
      nodeSelector: null
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: { matchLabels: { app: cache } }
END
kubectl patch deployment cache -n search --patch-file cache.yaml
