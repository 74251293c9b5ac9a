# catches: sidecar
# message: no-sidecar
cat > patch.yaml <<YAML
spec:
  template:
    spec:
      containers:
      - name: orders
        volumeMounts: [{ name: order-logs, mountPath: /logs }]
      - name: log-shipper
        image: busybox:1.36
        command: [tail, -F, /logs/orders.log]
        volumeMounts: [{ name: order-logs, mountPath: /logs }]
      volumes:
      - name: order-logs
        emptyDir: {}
YAML
kubectl patch deployment orders --patch-file patch.yaml
