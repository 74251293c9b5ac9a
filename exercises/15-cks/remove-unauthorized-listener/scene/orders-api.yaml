apiVersion: v1
kind: Pod
metadata: { name: orders-api, namespace: default, labels: { app: orders-api } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
