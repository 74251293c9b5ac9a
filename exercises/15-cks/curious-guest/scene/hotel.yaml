apiVersion: v1
kind: Service
metadata: { name: reception }
spec: { selector: { app: reception }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: reception }
spec:
  replicas: 1
  selector: { matchLabels: { app: reception } }
  template:
    metadata: { labels: { app: reception } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "nginx:1.27"
        ports: [{ containerPort: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: room-1 }
spec:
  replicas: 1
  selector: { matchLabels: { app: room-1 } }
  template:
    metadata: { labels: { app: room-1 } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: room-2 }
spec:
  replicas: 1
  selector: { matchLabels: { app: room-2 } }
  template:
    metadata: { labels: { app: room-2 } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: room-3 }
spec:
  replicas: 1
  selector: { matchLabels: { app: room-3 } }
  template:
    metadata: { labels: { app: room-3 } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
