# The manifest leaves replicas to the HPA.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: apply-resets-replicas-fixed
spec:
  steps:
  - name: scaled
    run: kubectl wait deployment/web --for=jsonpath='{.status.readyReplicas}'=3 --timeout=2m
  - run: |
      kubectl apply -f - <<EOF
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
              image: nginx:1.28
              resources:
                requests: {cpu: 100m}
      EOF
  expect:
  - always: pods.labelled('app=web').filter(p, !has(p.metadata.deletionTimestamp)).ready().size() >= 3
    after: scaled
    because: the HPA has minReplicas 3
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
        image: nginx:1.27
        resources:
          requests: {cpu: 100m}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: web
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 3
  maxReplicas: 12
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 50}
