apiVersion: v1
kind: Pod
metadata: { name: portal, namespace: customers, labels: { app: portal } }
spec:
  containers:
  - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=customer portal"] }
---
apiVersion: v1
kind: Service
metadata: { name: portal, namespace: customers }
spec: { selector: { app: portal }, ports: [{ port: 80, targetPort: 5678 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: portal, namespace: customers }
spec:
  ingressClassName: generic
  rules:
  - host: portal.example
    http:
      paths:
      - { path: /, pathType: Prefix, backend: { service: { name: portal, port: { number: 80 } } } }
