# With maxUnavailable: 1, an old Pod frees its node for a new one.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: rollout-with-room
spec:
  steps:
  - after: 5s
    run: kubectl set image deployment/web web=nginx:1.28
  expect:
  - eventually: rolledOut('deployment/web')
    because: a rollout must be able to finish
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  strategy:
    rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {app: web}
      containers:
      - name: web
        image: nginx:1.27
