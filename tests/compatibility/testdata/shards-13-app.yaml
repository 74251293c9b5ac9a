apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: web
    image: nginx:1.27
    envFrom: [{configMapRef: {name: settings}}, {configMapRef: {name: db}}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
