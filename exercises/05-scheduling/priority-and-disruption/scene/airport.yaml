apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: passengers
value: 100
description: Without them there would be no airport.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: check-in
spec:
  replicas: 3
  selector:
    matchLabels:
      app: check-in
  template:
    metadata:
      labels:
        app: check-in
    spec:
      priorityClassName: passengers
      # Prefers one node, but can be scheduled on any.
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            preference:
              matchFields:
              - { key: metadata.name, operator: In, values: [node-2] }
      containers:
      - name: counter
        image: nginx:1.27
        resources:
          requests: { cpu: 500m }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: souvenirs
spec:
  replicas: 10
  selector:
    matchLabels:
      app: souvenirs
  template:
    metadata:
      labels:
        app: souvenirs
    spec:
      containers:
      - name: shop
        image: nginx:1.27
        resources:
          requests: { cpu: 500m }
