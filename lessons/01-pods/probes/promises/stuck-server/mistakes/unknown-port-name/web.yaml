apiVersion: v1
kind: Pod
metadata:
  name: web
  labels: { app: web }
spec:
  containers:
    - name: web
      image: kubefold/tea-shop:1.4
      readinessProbe:
        httpGet: { path: /, port: http }
        periodSeconds: 5
      startupProbe:
        tcpSocket: { port: http }
        periodSeconds: 5
        failureThreshold: 12
      livenessProbe:
        httpGet: { path: /, port: web }
        periodSeconds: 5
      ports:
        - { name: http, containerPort: 80 }
