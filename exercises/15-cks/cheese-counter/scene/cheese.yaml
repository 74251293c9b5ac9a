apiVersion: apps/v1
kind: Deployment
metadata: { name: brie }
spec:
  replicas: 1
  selector: { matchLabels: { app: brie } }
  template:
    metadata: { labels: { app: brie } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: feta }
spec:
  replicas: 1
  selector: { matchLabels: { app: feta } }
  template:
    metadata: { labels: { app: feta } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: gouda }
spec:
  replicas: 1
  selector: { matchLabels: { app: gouda } }
  template:
    metadata: { labels: { app: gouda } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
