# The container has no preStop hook, so it exits while it still receives traffic.
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: { app: web }
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: orders
spec:
  replicas: 4
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: web, component: orders }
  template:
    metadata:
      labels: { app: web, component: orders }
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        # Simulates an application that takes a few seconds to start.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 1
