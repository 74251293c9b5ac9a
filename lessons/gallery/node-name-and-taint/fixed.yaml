# The scheduler places the Pod, and avoids the node once it is tainted.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: node-name-and-taint-fixed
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
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchExpressions:
              - {key: kubernetes.io/hostname, operator: In, values: [node-1]}
      containers:
      - name: web
        image: nginx:1.27
