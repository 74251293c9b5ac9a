apiVersion: v1
kind: Namespace
metadata: { name: press }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: printer, namespace: press }
spec:
  selector: { matchLabels: { app: printer } }
  template:
    metadata: { labels: { app: printer } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: press, image: "nginx:1.27" }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: archive, namespace: press }
spec:
  replicas: 2
  strategy: { type: Recreate }
  selector: { matchLabels: { app: archive } }
  template:
    metadata: { labels: { app: archive } }
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: { kubernetes.io/hostname: node-1 }
      containers:
        - { name: shelf, image: "nginx:1.27" }
