apiVersion: v1
kind: ConfigMap
metadata:
  name: demo-snapshot
  labels: { example.com/cache: demo }
data: { greeting: hello }
