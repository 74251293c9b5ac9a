# Each studio wants the mast of its node for itself, and there are three masts.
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
  name: tower
spec:
  replicas: 3
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: radio, station: tower }
  template:
    metadata:
      labels: { app: radio, station: tower }
    spec:
      containers:
      - name: studio
        image: nginx:1.27
        # The transmitter has to get warm first.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        ports:
        - { containerPort: 80, hostPort: 8080 }
        readinessProbe:
          httpGet: { port: 80 }
          periodSeconds: 1
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
