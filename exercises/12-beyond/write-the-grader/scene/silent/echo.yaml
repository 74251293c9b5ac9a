# Nobody asks whether the transmitter is warm.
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
  name: echo
spec:
  replicas: 4
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: radio, station: echo }
  template:
    metadata:
      labels: { app: radio, station: echo }
    spec:
      containers:
      - name: studio
        image: nginx:1.27
        # The transmitter has to get warm first.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        lifecycle:
          preStop:
            sleep: { seconds: 5 }
