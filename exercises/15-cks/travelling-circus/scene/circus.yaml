apiVersion: apps/v1
kind: Deployment
metadata: { name: acrobat }
spec:
  replicas: 1
  selector: { matchLabels: { app: acrobat } }
  template:
    metadata: { labels: { app: acrobat } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
