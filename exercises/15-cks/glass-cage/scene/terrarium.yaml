apiVersion: apps/v1
kind: Deployment
metadata: { name: snake }
spec:
  replicas: 1
  selector: { matchLabels: { app: snake } }
  template:
    metadata: { labels: { app: snake } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
