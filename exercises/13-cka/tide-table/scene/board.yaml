apiVersion: v1
kind: Namespace
metadata: { name: bay }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: board, namespace: bay }
spec:
  selector: { matchLabels: { app: board } }
  template:
    metadata: { labels: { app: board } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: web, image: "nginx:1.27" }
