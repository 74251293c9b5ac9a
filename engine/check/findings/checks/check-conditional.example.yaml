# kubefold check .
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: registry.example/web:1.0
        ports: [{containerPort: 8080}]
        lifecycle: {preStop: {sleep: {seconds: 5}}}
        livenessProbe: {tcpSocket: {port: 8080}} # fix: readinessProbe: {tcpSocket: {port: 8080}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
---
apiVersion: kubefold/v1
kind: Check
metadata: {name: release}
spec:
  traffic: [{name: users, url: 'http://web/', rate: 50/s}]
  steps: [{run: kubectl rollout restart deployment/web}]
  expect: [{always: failedRequests('users') == 0}]
