# Two Deployments behind one Service.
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
  name: news-by-day
spec:
  replicas: 2
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: radio, station: news-by-day }
  template:
    metadata:
      labels: { app: radio, station: news-by-day }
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
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: news-by-night
spec:
  replicas: 2
  strategy:
    rollingUpdate: { maxUnavailable: 0 }
  selector:
    matchLabels: { app: radio, station: news-by-night }
  template:
    metadata:
      labels: { app: radio, station: news-by-night }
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
