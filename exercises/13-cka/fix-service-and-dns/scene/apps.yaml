apiVersion: apps/v1
kind: Deployment
metadata: { name: catalog, namespace: retail }
spec:
  selector: { matchLabels: { app: catalog } }
  template:
    metadata: { labels: { app: catalog } }
    spec:
      containers:
        - name: web
          image: nginx:1.27
          readinessProbe: { httpGet: { port: 8000, path: / }, periodSeconds: 5 }
---
apiVersion: v1
kind: Service
metadata: { name: catalog, namespace: retail }
spec:
  selector: { app: catalog-api }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: frontend, namespace: retail }
spec:
  containers: [{ name: client, image: "busybox:1.36", command: [sleep, infinity] }]
