apiVersion: v1
kind: Secret
metadata: { name: payment-provider }
stringData: { api-key: example-key-4f9c2d }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: billing }
spec:
  replicas: 1
  selector: { matchLabels: { app: billing } }
  template:
    metadata: { labels: { app: billing } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: main
        image: "busybox:1.36"
        command: [sleep, 1d]
        env:
        - { name: API_KEY, valueFrom: { secretKeyRef: { name: payment-provider, key: api-key } } }
