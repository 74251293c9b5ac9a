apiVersion: apps/v1
kind: Deployment
metadata:
  name: toys
spec:
  replicas: 2
  selector:
    matchLabels:
      app: toys
  template:
    metadata:
      labels:
        app: toys
    spec:
      containers:
      - name: shelf
        image: nginx:1.27
