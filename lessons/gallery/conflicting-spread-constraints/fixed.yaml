# Only the spread over zones is required.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: conflicting-spread-constraints-fixed
spec:
  nodes:
  - {count: 2, zones: [a]}
  - {count: 1, zones: [b]}
  images:
  - {match: 'ghcr.io/acme/web:1', cpu: 400m}
  duration: 3m
  expect:
  - never: >-
      pods.exists(p, p.status.?conditions.orValue([]).exists(c, c.?reason.orValue('') == 'Unschedulable'))
    because: the nodes have room for every replica that the HPA may ask for
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      topologySpreadConstraints:
      - topologyKey: topology.kubernetes.io/zone
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels: {app: web}
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app: web}
      containers:
      - name: web
        image: ghcr.io/acme/web:1
        resources:
          requests: {cpu: 500m}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 3
  maxReplicas: 6
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 50}
