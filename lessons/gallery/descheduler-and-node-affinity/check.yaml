# Kivi c8. The descheduler enforces soft spread constraints, which the scheduler weighs against node affinity.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: descheduler-and-node-affinity
spec:
  nodes:
  - {count: 1, labels: {lifecycle: on-demand}}
  - {count: 2, labels: {lifecycle: spot}}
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
  replicas: 6
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 5
            preference:
              matchExpressions:
              - {key: lifecycle, operator: In, values: [on-demand]}
          - weight: 1
            preference:
              matchExpressions:
              - {key: lifecycle, operator: In, values: [spot]}
      topologySpreadConstraints:
      - topologyKey: lifecycle
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: web}
      containers:
      - name: web
        image: nginx:1.27
        resources:
          requests: {cpu: 100m}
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
      - name: RemovePodsViolatingTopologySpreadConstraint
        args: {constraints: [DoNotSchedule, ScheduleAnyway]}
      plugins:
        balance:
          enabled: [RemovePodsViolatingTopologySpreadConstraint]
