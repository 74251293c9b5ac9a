apiVersion: v1
kind: Pod
metadata: { name: letters, namespace: post, labels: { app: letters } }
spec:
  containers:
  - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=my dearest"] }
---
apiVersion: v1
kind: Service
metadata: { name: letters, namespace: post }
spec: { selector: { app: letters }, ports: [{ port: 80, targetPort: 5678 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: letters, namespace: post }
spec:
  ingressClassName: generic
  rules:
  - host: letters.example
    http:
      paths:
      - { path: /, pathType: Prefix, backend: { service: { name: letters, port: { number: 80 } } } }
