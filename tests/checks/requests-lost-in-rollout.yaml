# A terminating Pod stops at once, while kube-proxy still sends connections to it.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: requests-lost-in-rollout
spec:
  steps:
  - after: 5s
    run: kubectl set image deployment/web web=nginx:1.28
  expect:
  - always: answers('web:80')
    because: a rollout must not drop connections
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector: {app: web}
  ports:
  - port: 80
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
