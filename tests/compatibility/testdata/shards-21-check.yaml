apiVersion: kubefold/v1
kind: Check
metadata: {name: release}
spec:
  runs: 1
  duration: 40s
  vary: {rate: users, from: 10/s, to: 20/s, step: 10/s}
  traffic: [{name: users, url: 'http://web/', rate: 10/s}]
  steps: [{run: kubectl rollout restart deployment/web}]
  expect: [{always: "failedRequests('users') == 0"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: web, image: 'ghcr.io/acme/web:1', lifecycle: {preStop: {sleep: {seconds: 5}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
