apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: sprinkler
spec:
  selector:
    matchLabels:
      app: sprinkler
  template:
    metadata:
      labels:
        app: sprinkler
    spec:
      containers:
      - name: valve
        image: nginx:1.27
