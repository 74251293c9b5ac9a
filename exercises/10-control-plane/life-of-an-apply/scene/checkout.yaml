# This workload must run on node-2.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
spec:
  replicas: 2
  selector:
    matchLabels:
      app: checkout
  template:
    metadata:
      labels:
        app: checkout
    spec:
      nodeSelector:
        kubernetes.io/hostname: node-2
      containers:
      - name: nginx
        image: nginx:1.27
