# Anti-affinity puts the replicas on different nodes, so one survives any node crash.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: one-on-each-node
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
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: db}
      containers:
      - name: db
        image: redis:7
