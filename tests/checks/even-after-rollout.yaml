# With matchLabelKeys, each revision is spread separately.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: even-after-rollout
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
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels: {app: web}
      containers:
      - name: web
        image: nginx:1.27
