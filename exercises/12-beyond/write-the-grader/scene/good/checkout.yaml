# Four replicas, of which one may be unavailable during an update.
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
  name: checkout
spec:
  replicas: 4
  strategy:
    rollingUpdate: { maxUnavailable: 1, maxSurge: 0 }
  selector:
    matchLabels: { app: web, component: checkout }
  template:
    metadata:
      labels: { app: web, component: checkout }
    spec:
      containers:
      - name: nginx
        image: nginx:1.26
        # Simulates an application that takes a few seconds to start.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 1
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
