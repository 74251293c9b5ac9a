# The server loads for 20 seconds. Then it answers the path / on port 80.
# The shop can pay for three Pods, and for more only during a release.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: kubefold/tea-shop:1.4
          livenessProbe:
            httpGet: { path: /, port: 80 }
            initialDelaySeconds: 30
