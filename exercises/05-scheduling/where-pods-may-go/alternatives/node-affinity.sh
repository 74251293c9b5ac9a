kubectl label node node-2 disk=ssd
kubectl set resources deployment reports --requests=cpu=0.4
kubectl taint node node-3 dedicated=payments:NoSchedule
kubectl apply -f - <<END
apiVersion: v1
kind: Pod
metadata: { name: payments-api }
spec:
  tolerations: [{ key: dedicated, value: payments, effect: NoSchedule }]
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-3] }]
  containers: [{ name: payments-api, image: "nginx:1.27" }]
END
