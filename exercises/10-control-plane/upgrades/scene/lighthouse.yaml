apiVersion: apps/v1
kind: Deployment
metadata:
  name: lamp
spec:
  replicas: 2
  selector:
    matchLabels: { app: lamp }
  template:
    metadata:
      labels: { app: lamp }
    spec:
      topologySpreadConstraints:
        - { maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: { app: lamp } } }
      containers:
        - name: lamp
          image: nginx:1.27
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lamp
spec:
  minAvailable: 1
  selector:
    matchLabels: { app: lamp }
