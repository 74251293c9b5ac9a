# A drain leaves two Pods on one node, and then that node crashes.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: two-web-pods
spec:
  images:
    - { match: registry.example/tea-shop/web, startup: 10s }
  duration: 10m
  runs: 20
  expect:
    - always: pods.labelled('app=web').ready().size() >= 2
  faults:
    kinds: [NodeDrain, NodeCrash, ContainerCrash]
    max: 6
    maxDuration: 1m
    minInterval: 30s
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: registry.example/tea-shop/web:1.4
          readinessProbe:
            httpGet: { path: /, port: 80 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
spec:
  minAvailable: 2
  selector:
    matchLabels: { app: web }
