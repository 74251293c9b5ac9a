# The figure that drawing-frames.ts measures.
apiVersion: kubefold/v1
kind: Figure
title: Thirty Pods
cluster: { nodes: 3 }
clients: [{ service: web }]
buttons:
  - name: restart
    label: Restart
    steps: [kubectl rollout restart deploy/web]
show:
  records: [[deployments]]
  actors: [replicaset-controller, scheduler, kubelet]
  rows: 4
  columns: 3
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 30
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
