# Each Pod needs a node of its own, and there are only three nodes.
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
  name: gateway
spec:
  replicas: 3
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: web, component: gateway }
  template:
    metadata:
      labels: { app: web, component: gateway }
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        # Simulates an application that takes a few seconds to start.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        ports:
        - { containerPort: 80, hostPort: 8080 }
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 1
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
