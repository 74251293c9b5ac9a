apiVersion: kubefold/v1
kind: Figure
title: Replicas
cluster: { nodes: 2 }
duration: 10s
clients: [{ service: web }]
settings:
  - { name: replicas, label: Replicas, object: Deployment/web, field: spec.replicas, options: [1, 2, 3], slider: true }
buttons:
  - { name: delete, label: Delete a Pod, steps: [kubectl delete pod $POD] }
counters:
  - { measure: failed, label: failed requests, badIf: ">0" }
show: { lanes: 4 }
narration:
  - { when: { ready: <replicas }, text: A Pod is starting. }
  - { text: All Pods are ready. }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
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
