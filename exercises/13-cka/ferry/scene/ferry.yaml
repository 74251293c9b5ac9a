apiVersion: v1
kind: Namespace
metadata: { name: bay }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: ferry, namespace: bay }
spec:
  replicas: 3
  strategy: { rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } }
  selector: { matchLabels: { app: ferry } }
  template:
    metadata: { labels: { app: ferry } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: boat, image: "nginx:1.27" }
