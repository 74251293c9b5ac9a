# The budget allows one eviction, so the drain moves the Pods one at a time.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: drain-with-room
spec:
  steps:
  - after: 5s
    run: kubectl drain node-1 node-2 --ignore-daemonsets --timeout=10m
  duration: 11m
  expect:
  - eventually: pods.all(p, p.spec.nodeName == 'node-3')
    because: the nodes are due for maintenance
    within: 1m
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: web}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: web
        image: nginx:1.27
