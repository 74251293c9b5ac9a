apiVersion: apps/v1
kind: Deployment
metadata:
  name: radio
spec:
  replicas: 4
  selector:
    matchLabels:
      app: radio
  template:
    metadata:
      labels:
        app: radio
    spec:
      containers:
      - name: studio
        image: nginx:1.27
        # Simulates an application that takes a few seconds to start.
        command: [sh, -c, 'sleep 4; exec nginx -g "daemon off;"']
        ports:
        - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: radio
spec:
  selector:
    app: radio
  ports:
  - port: 80
---
apiVersion: v1
kind: Pod
metadata:
  name: listener
spec:
  containers:
  - name: ear
    image: curlimages/curl
    command: [sleep, infinity]
