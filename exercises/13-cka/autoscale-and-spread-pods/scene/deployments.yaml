apiVersion: v1
kind: Namespace
metadata: { name: search }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: query-api, namespace: search }
spec:
  selector: { matchLabels: { app: query-api } }
  template:
    metadata: { labels: { app: query-api } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: api, image: "nginx:1.27" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cache, namespace: search }
spec:
  replicas: 2
  strategy: { type: Recreate }
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: { kubernetes.io/hostname: node-1 }
      containers:
        - { name: cache, image: "nginx:1.27" }
