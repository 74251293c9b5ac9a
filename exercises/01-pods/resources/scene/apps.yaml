apiVersion: apps/v1
kind: Deployment
metadata:
  name: thumbnailer
spec:
  selector:
    matchLabels:
      app: thumbnailer
  template:
    metadata:
      labels:
        app: thumbnailer
    spec:
      containers:
      - name: thumbnailer
        image: polinux/stress
        command: [stress, --vm, '1', --vm-bytes, 250M]
        resources:
          limits: { memory: 100Mi }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
spec:
  selector:
    matchLabels:
      app: checkout
  template:
    metadata:
      labels:
        app: checkout
    spec:
      containers:
      - name: checkout
        image: nginx:1.27
        resources:
          requests: { cpu: '4', memory: 64Mi }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: docs
spec:
  selector:
    matchLabels:
      app: docs
  template:
    metadata:
      labels:
        app: docs
    spec:
      containers:
      - name: docs
        image: nginx:1.27
