apiVersion: v1
kind: ConfigMap
metadata:
  name: worker-config
  resourceVersion: "300"
data:
  concurrency: "1"
  verbosity: debug
