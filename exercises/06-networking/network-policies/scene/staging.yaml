apiVersion: v1
kind: Pod
metadata: { name: web, namespace: staging, labels: { app: web } }
spec:
  containers:
    - { name: main, image: "nginx:alpine" }
---
apiVersion: v1
kind: Pod
metadata: { name: api, namespace: staging, labels: { app: api } }
spec:
  containers:
    - { name: main, image: "nginx:alpine" }
---
apiVersion: v1
kind: Pod
metadata: { name: prometheus, namespace: staging, labels: { app: prometheus } }
spec:
  containers:
    - { name: main, image: "nginx:alpine" }
