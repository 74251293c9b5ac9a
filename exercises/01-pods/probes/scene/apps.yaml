apiVersion: apps/v1
kind: Deployment
metadata:
  name: search
spec:
  selector:
    matchLabels:
      app: search
  template:
    metadata:
      labels:
        app: search
    spec:
      containers:
      - name: indexer
        image: busybox
        command: [sh, -c, 'sleep 40; touch /tmp/healthy; sleep 1d']
        readinessProbe:
          exec:
            command: [cat, /tmp/healthy]
          periodSeconds: 5
        livenessProbe:
          exec:
            command: [cat, /tmp/healthy]
          periodSeconds: 5
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: catalog
spec:
  selector:
    matchLabels:
      app: catalog
  template:
    metadata:
      labels:
        app: catalog
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ports:
        - containerPort: 80
