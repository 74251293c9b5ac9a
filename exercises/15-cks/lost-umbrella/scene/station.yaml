apiVersion: v1
kind: Namespace
metadata: { name: station }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: board, namespace: station }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: kiosk, namespace: station }
spec:
  selector: { matchLabels: { app: kiosk } }
  template:
    metadata: { labels: { app: kiosk } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: board, namespace: station }
spec:
  selector: { matchLabels: { app: board } }
  template:
    metadata: { labels: { app: board } }
    spec:
      serviceAccountName: board
      terminationGracePeriodSeconds: 1
      containers:
      - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
