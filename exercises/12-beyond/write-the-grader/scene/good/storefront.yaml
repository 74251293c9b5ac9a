# Three replicas. A new Pod becomes ready before an old one is terminated.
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
  name: storefront
spec:
  replicas: 3
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: web, component: storefront }
  template:
    metadata:
      labels: { app: web, component: storefront }
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        # Simulates an application that takes a few seconds to start.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 1
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
