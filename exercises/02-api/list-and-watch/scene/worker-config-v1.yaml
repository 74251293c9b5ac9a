apiVersion: v1
kind: ConfigMap
metadata:
  name: worker-config
data:
  concurrency: "1"
