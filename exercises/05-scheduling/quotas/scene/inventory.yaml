apiVersion: apps/v1
kind: Deployment
metadata:
  name: inventory
spec:
  replicas: 5
  selector:
    matchLabels:
      app: inventory
  template:
    metadata:
      labels:
        app: inventory
    spec:
      containers:
      - name: web
        image: nginx:1.27
