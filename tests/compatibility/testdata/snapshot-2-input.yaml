apiVersion: v1
kind: Service
metadata: {name: web, namespace: plain}
spec:
  type: NodePort
  ports: [{port: 80, nodePort: 30080}]
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: plain}
spec:
  nodeSelector: {pool: large}
  containers:
  - name: main
    image: registry.example.com/web:1
    ports: [{containerPort: 80, hostPort: 8080}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, namespace: leaving}
