apiVersion: apps/v1
kind: Deployment
metadata:
  name: prologue
spec:
  replicas: 1
  selector:
    matchLabels:
      app: prologue
  template:
    metadata:
      labels:
        app: prologue
    spec:
      containers:
      - name: actor
        image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata:
  name: prologue
spec:
  selector:
    app: prologue
  ports:
  - port: 80
