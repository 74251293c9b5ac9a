# Kivi c6. One drain puts two replicas on one node, and the next drain evicts both at once.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: maintenance-with-soft-spread
spec:
  images:
  - {match: 'ghcr.io/acme/web:1', startup: 15s}
  faults:
    kinds: [NodeDrain]
    max: 2
  duration: 10m
  expect:
  - always: pods.labelled('app=web').ready().size() >= 2
    because: only one node is drained at a time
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
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: web}
      containers:
      - name: web
        image: ghcr.io/acme/web:1
        readinessProbe:
          httpGet: {path: /, port: 8080}
