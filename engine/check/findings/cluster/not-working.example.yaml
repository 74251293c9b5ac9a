# kubefold check .
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  # fix: selector: {app: web}
  ports: [{port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  defaultBackend: {service: {name: web, port: {number: 80}}}
