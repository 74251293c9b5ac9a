apiVersion: apps/v1
kind: Deployment
metadata:
  name: triangle
spec:
  selector:
    matchLabels:
      app: triangle
  template:
    metadata:
      labels:
        app: triangle
    spec:
      containers:
      - name: player
        image: busybox:1.63
        command: [sh, -c, echo ting; slep 1d]
