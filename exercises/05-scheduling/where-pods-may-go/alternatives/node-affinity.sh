kubectl label node node-2 light=dim
kubectl set resources deployment dinosaur --requests=cpu=0.4
kubectl taint node node-3 guards=only:NoSchedule
kubectl apply -f - <<END
apiVersion: v1
kind: Pod
metadata: { name: guard }
spec:
  tolerations: [{ key: guards, value: only, effect: NoSchedule }]
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-3] }]
  containers: [{ name: guard, image: "nginx:1.27" }]
END
