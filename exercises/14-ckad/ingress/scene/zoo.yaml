apiVersion: v1
kind: Namespace
metadata: { name: zoo }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: penguins, namespace: zoo }
spec:
  selector: { matchLabels: { app: penguins } }
  template:
    metadata: { labels: { app: penguins } }
    spec: { containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: [-text=forty penguins] }] }
---
apiVersion: v1
kind: Service
metadata: { name: penguins, namespace: zoo }
spec: { selector: { app: penguins }, ports: [{ name: web, port: 8080, targetPort: 5678 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tickets, namespace: zoo }
spec:
  selector: { matchLabels: { app: tickets } }
  template:
    metadata: { labels: { app: tickets } }
    spec: { containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: [-text=two tickets please] }] }
---
apiVersion: v1
kind: Service
metadata: { name: tickets, namespace: zoo }
spec: { selector: { app: tickets }, ports: [{ port: 80, targetPort: 5678 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: tickets, namespace: zoo }
spec:
  ingressClassName: generic
  rules:
  - host: tickets.zoo.example
    http:
      paths:
      - path: /
        pathType: Exact
        backend: { service: { name: ticket, port: { number: 80 } } }
