apiVersion: apps/v1
kind: Deployment
metadata: { name: stall }
spec:
  selector: { matchLabels: { app: stall } }
  template:
    metadata: { labels: { app: stall } }
    spec:
      terminationGracePeriodSeconds: 2
      containers:
      - name: board
        image: nginx:1.26
        envFrom: [{ configMapRef: { name: board } }]
