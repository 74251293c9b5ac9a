apiVersion: apps/v1
kind: Deployment
metadata: { name: code-runner }
spec:
  replicas: 1
  selector: { matchLabels: { app: code-runner } }
  template:
    metadata: { labels: { app: code-runner } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
