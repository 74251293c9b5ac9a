# Both replicas run on one node, so a crash of that node takes down all of them.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: all-on-one-node
spec:
  faults:
    kinds: [NodeCrash]
    maxDuration: 8m
  duration: 10m
  runs: 40
  expect:
  - always: pods.labelled('app=db').ready().size() >= 1
    because: one database replica must always be ready
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: db
spec:
  replicas: 2
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      nodeSelector: {kubernetes.io/hostname: node-1}
      containers:
      - name: db
        image: redis:7
