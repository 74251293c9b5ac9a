apiVersion: v1
kind: ConfigMap
metadata:
  name: catalogue
data:
  room-1: a boat
  room-2: two clocks
  room-3: the last dodo
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: museum
spec:
  replicas: 1
  selector:
    matchLabels:
      app: museum
  template:
    metadata:
      labels:
        app: museum
    spec:
      containers:
      - name: door
        image: nginx:1.27
