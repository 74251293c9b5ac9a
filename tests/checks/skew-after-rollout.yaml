# A topology spread constraint counts old and new Pods together, so the new Pods end up skewed.
# https://github.com/kubernetes/kubernetes/issues/98215
apiVersion: kubefold/v1
kind: Check
metadata:
  name: skew-after-rollout
spec:
  steps:
  - after: 5s
    run: kubectl set image deployment/web web=nginx:1.28
  - after: 30s
    run: kubectl set image deployment/web web=nginx:1.29
  expect:
  - eventually: nodes.all(n, pods.filter(p, p.spec.nodeName == n.metadata.name).size() == 2)
    because: the load must be spread evenly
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
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: web}
      containers:
      - name: web
        image: nginx:1.27
