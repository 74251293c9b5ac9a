# Kivi c7. nodeName bypasses the scheduler, so each evicted Pod is recreated on the tainted node.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: node-name-and-taint
spec:
  steps:
  - run: kubectl taint node node-1 maintenance=true:NoExecute
  expect:
  - steady: pods.filter(p, !has(p.metadata.deletionTimestamp)).size()
    maxReversals: 3
    because: a Pod that is evicted three times in a row is in a loop
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 1
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      nodeName: node-1
      containers:
      - name: web
        image: nginx:1.27
