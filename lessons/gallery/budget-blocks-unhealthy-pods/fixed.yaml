# Pods that are not ready may always be evicted.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: budget-blocks-unhealthy-pods-fixed
spec:
  steps:
  - run: kubectl patch configmap web -p '{"data":{"state":"broken"}}'
  - run: kubectl delete pods -l app=web
  - name: drain
    after: 1m
    run: kubectl drain node-1 --ignore-daemonsets --timeout=2m
    mayFail: true
  expect:
  - eventually: pods.filter(p, p.spec.?nodeName.orValue('') == 'node-1').size() == 0
    after: drain
    within: 10s
    because: a drain must not wait for Pods that serve nothing
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: web
data:
  state: valid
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
        command: [sh, -c, 'test "$state" = valid && exec nginx -g "daemon off;"']
        envFrom:
        - configMapRef: {name: web}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app: web}
