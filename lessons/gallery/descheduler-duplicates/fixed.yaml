# With nodeFit, the descheduler evicts only Pods that fit on another node.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: descheduler-duplicates-fixed
spec:
  nodes:
  - {count: 1, cpu: 8}
  - {count: 2, cpu: 3}
  controllers: [descheduler]
  duration: 10m
  expect:
  - steady: pods.filter(p, !has(p.metadata.deletionTimestamp)).size()
    maxReversals: 3
    because: three evictions in a row that change nothing are a loop
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 5
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        resources:
          requests: {cpu: 2}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: descheduler
  namespace: kube-system
data:
  interval: 1m
  policy.yaml: |
    apiVersion: descheduler/v1alpha2
    kind: DeschedulerPolicy
    profiles:
    - name: default
      pluginConfig:
      - name: DefaultEvictor
        args: {nodeFit: true}
      plugins:
        balance:
          enabled: [RemoveDuplicates]
