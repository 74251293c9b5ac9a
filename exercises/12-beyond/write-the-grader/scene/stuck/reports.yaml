# Each Pod requests the resources of a whole node, and there are only three nodes.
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
  name: reports
spec:
  replicas: 3
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: web, component: reports }
  template:
    metadata:
      labels: { app: web, component: reports }
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        # Simulates an application that takes a few seconds to start.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        resources:
          requests: { cpu: 1500m }
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 1
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
