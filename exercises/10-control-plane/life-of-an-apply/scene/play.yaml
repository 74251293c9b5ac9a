# This workload must run on node-2.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: play
spec:
  replicas: 2
  selector:
    matchLabels:
      app: play
  template:
    metadata:
      labels:
        app: play
    spec:
      nodeSelector:
        kubernetes.io/hostname: node-2
      containers:
      - name: actor
        image: nginx:1.27
