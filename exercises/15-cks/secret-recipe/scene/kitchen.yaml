apiVersion: v1
kind: Secret
metadata: { name: recipe }
stringData: { spice: nutmeg }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: kitchen }
spec:
  replicas: 1
  selector: { matchLabels: { app: kitchen } }
  template:
    metadata: { labels: { app: kitchen } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
        env:
        - { name: SPICE, valueFrom: { secretKeyRef: { name: recipe, key: spice } } }
