apiVersion: v1
kind: Pod
metadata: { name: cook, namespace: default, labels: { app: cook } }
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
