apiVersion: v1
kind: ConfigMap
metadata:
  name: region-config
data:
  region: eu-central-1
