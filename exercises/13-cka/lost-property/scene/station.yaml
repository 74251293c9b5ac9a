apiVersion: apps/v1
kind: Deployment
metadata: { name: shelf, namespace: station }
spec:
  selector: { matchLabels: { app: shelf } }
  template:
    metadata: { labels: { app: shelf } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          readinessProbe: { httpGet: { port: 8000, path: / }, periodSeconds: 5 }
---
apiVersion: v1
kind: Service
metadata: { name: shelf, namespace: station }
spec:
  selector: { app: shelves }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: desk, namespace: station }
spec:
  containers: [{ name: clerk, image: "busybox:1.36", command: [sleep, infinity] }]
