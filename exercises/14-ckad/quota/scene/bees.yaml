apiVersion: v1
kind: Namespace
metadata: { name: meadow }
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: flowers, namespace: meadow }
spec:
  hard: { requests.cpu: 800m, requests.memory: 1Gi, limits.memory: 1Gi }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: hive, namespace: meadow }
spec:
  replicas: 4
  selector: { matchLabels: { app: hive } }
  template:
    metadata: { labels: { app: hive } }
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - { name: bees, image: "nginx:1.27" }
