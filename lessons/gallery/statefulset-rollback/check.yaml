# kubernetes#67250. Reverting a bad image does not help, because the controller waits for the broken Pod.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: statefulset-rollback
spec:
  steps:
  - run: kubectl set image statefulset/db db=redis:nope
  - after: 1m
    run: kubectl set image statefulset/db db=redis:7
  expect:
  - eventually: ready
    because: the bad image was reverted
---
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  selector: {app: db}
  ports:
  - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 3
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
      - name: db
        image: redis:7
