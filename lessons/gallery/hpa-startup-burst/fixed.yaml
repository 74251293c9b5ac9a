# With a readiness probe, the HPA ignores the CPU of a Pod that is still starting.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: hpa-startup-burst-fixed
spec:
  nodes:
  - {count: 3, cpu: 4}
  images:
  - match: ghcr.io/acme/web:1
    startup: 2m
    cpu: {startup: 500m, idle: 100m}
  duration: 12m
  expect:
  - steady: deployments[0].spec.replicas
    because: the load never changes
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
      containers:
      - name: web
        image: ghcr.io/acme/web:1
        resources:
          requests: {cpu: 500m}
        readinessProbe:
          httpGet: {path: /, port: 8080}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 1
  maxReplicas: 6
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 50}
