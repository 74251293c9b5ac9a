apiVersion: apps/v1
kind: Deployment
metadata: { name: thumbnailer }
spec:
  replicas: 1
  selector: { matchLabels: { app: thumbnailer } }
  template:
    metadata: { labels: { app: thumbnailer } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
