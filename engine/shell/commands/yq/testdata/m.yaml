# The web tier
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web # public
  labels: {app: web, app.kubernetes.io/part-of: "shop"}
spec:
  replicas: 2
  template:
    spec:
      containers:
        # first
        - name: web
          image: "nginx:1.27"
          args: [a, b]
          env:
            - name: A
              value: "1"
        - name: side-car
          image: busybox
          command:
            - |
              echo one
              echo two
---
apiVersion: v1
kind: Secret
metadata:
  name: key
data:
  tls-key: aHVzaA==
  ratio: 1.50
