# Kivi c4. The Pods of a failed node overload the other nodes, which then fail too.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: cascading-node-failure
spec:
  nodes:
  - {count: 3, cpu: 4}
  images:
  - {match: 'ghcr.io/acme/web:1', cpu: 1300m}
  overload: {cpuPercent: 95, for: 30s}
  faults:
    kinds: [NodeCrash]
    maxDuration: 10m
  duration: 8m
  runs: 12
  expect:
  - always: nodes.ready().size() >= 2
    because: the failure of one node must not spread
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 6
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: web
        image: ghcr.io/acme/web:1
        resources:
          requests: {cpu: 1300m}
