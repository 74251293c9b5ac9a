# The container has no readiness probe.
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
  name: cart
spec:
  replicas: 4
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: web, component: cart }
  template:
    metadata:
      labels: { app: web, component: cart }
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        # Simulates an application that takes a few seconds to start.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
