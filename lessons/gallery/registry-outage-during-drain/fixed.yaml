# The kubelet uses the image that its node has.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: registry-outage-during-drain
spec:
  nodes:
  - {count: 2}
  steps:
  - {fault: RegistryOutage, target: docker.io, duration: 10m}
  - {name: drain, run: kubectl drain node-2 --ignore-daemonsets}
  expect:
  - eventually: ready
    after: drain
    within: 2m
    because: the other node already runs this image
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      # Each node runs one replica, and so has the image.
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        nodeTaintsPolicy: Honor
        labelSelector:
          matchLabels: {app: web}
      containers:
      - name: web
        image: nginx:1.27
        imagePullPolicy: IfNotPresent
