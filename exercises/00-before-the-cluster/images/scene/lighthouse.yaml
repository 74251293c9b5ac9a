# The image that this manifest refers to has not been built and pushed yet.
apiVersion: apps/v1
kind: Deployment
metadata: { name: lighthouse }
spec:
  selector: { matchLabels: { app: lighthouse } }
  template:
    metadata: { labels: { app: lighthouse } }
    spec:
      containers:
        - { name: page, image: "learner/lighthouse:1.0" }
---
apiVersion: v1
kind: Service
metadata: { name: lighthouse }
spec:
  type: NodePort
  selector: { app: lighthouse }
  ports: [{ port: 80, targetPort: 8080, nodePort: 30100 }]
