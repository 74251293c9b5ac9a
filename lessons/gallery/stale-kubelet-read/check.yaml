# kubernetes#59848. A kubelet restarts, lists its Pods from a stale API server, and starts a Pod that was deleted.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: stale-kubelet-read
spec:
  steps:
  - run: kubectl cordon $(kubectl get pod db-0 -o jsonpath='{.spec.nodeName}')
  - run: kubectl delete pod db-0
  faults:
    kinds: [StaleKubeletRestart]
  runs: 12
  expect:
  - always: runningPods().labelled('app=db').size() <= 1
    because: a StatefulSet runs at most one Pod with each identity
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
  replicas: 1
  selector:
    matchLabels: {app: db}
  template:
    metadata:
      labels: {app: db}
    spec:
      containers:
      - name: db
        image: redis:7
