# The server loads for 20 seconds. Then it answers the path / on port 80.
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
        httpGet: { path: /, port: 80 }
        periodSeconds: 5
      startupProbe:
        httpGet: { path: /, port: 80 }
        periodSeconds: 5
        failureThreshold: 12
      livenessProbe:
        httpGet: { path: /, port: 80 }
        periodSeconds: 5
  restartPolicy: Never
