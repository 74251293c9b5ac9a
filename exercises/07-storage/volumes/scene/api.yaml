apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  selector:
    matchLabels:
      app: api
  template:
    metadata:
      labels:
        app: api
        tier: backend
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: app
        image: busybox:1.36
        command:
        - sh
        - -c
        - |
          mkdir -p /data; echo "server started" >> /data/access.log
          trap 'exit 1' TERM
          while true; do sleep 1; done
