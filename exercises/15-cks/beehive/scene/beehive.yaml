apiVersion: apps/v1
kind: Deployment
metadata: { name: beehive }
spec:
  replicas: 1
  selector: { matchLabels: { app: beehive } }
  template:
    metadata: { labels: { app: beehive } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
