apiVersion: apps/v1
kind: Deployment
metadata:
  name: lighthouse
spec:
  replicas: 2
  selector:
    matchLabels:
      app: lighthouse
  template:
    metadata:
      labels:
        app: lighthouse
    spec:
      containers:
      - name: lamp
        image: nginx:1.27
