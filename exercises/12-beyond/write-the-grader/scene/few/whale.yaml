# Only two replicas.
apiVersion: v1
kind: Service
metadata:
  name: radio
spec:
  selector: { app: radio }
  ports:
  - port: 80
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: whale
spec:
  replicas: 2
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: radio, station: whale }
  template:
    metadata:
      labels: { app: radio, station: whale }
    spec:
      containers:
      - name: studio
        image: nginx:1.27
        # Simulates an application that takes a few seconds to start.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 1
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
