apiVersion: apps/v1
kind: Deployment
metadata: { name: dinosaurs }
spec:
  selector: { matchLabels: { app: dinosaurs } }
  template:
    metadata: { labels: { app: dinosaurs } }
    spec:
      containers:
      - { name: guide, image: "hashicorp/http-echo:1.0", args: [-text=the dinosaurs], resources: { requests: { cpu: 50m } } }
---
apiVersion: v1
kind: Service
metadata: { name: dinosaurs }
spec:
  selector: { app: dinosaurs }
  ports: [{ port: 80, targetPort: 5678 }]
