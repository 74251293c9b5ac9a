apiVersion: apps/v1
kind: Deployment
metadata: { name: catalog }
spec:
  selector: { matchLabels: { app: catalog } }
  template:
    metadata: { labels: { app: catalog } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=128 products"] }
---
apiVersion: v1
kind: Service
metadata: { name: catalog }
spec:
  selector: { app: catalog }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: orders }
spec:
  selector: { matchLabels: { app: orders } }
  template:
    metadata: { labels: { app: orders } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=3 open orders"] }
---
apiVersion: v1
kind: Service
metadata: { name: orders }
spec:
  selector: { app: orders }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: Pod
metadata: { name: reporting, labels: { app: reporting } }
spec:
  containers:
    - { name: main, image: "busybox:1.36", command: [sleep, 100d] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: orders }
spec:
  podSelector: { matchLabels: { app: orders } }
  ingress:
    - from: [{ podSelector: { matchLabels: { app: reports } } }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: generic
  rules:
    - host: shop.example
      http:
        paths:
          - { path: /catalog, pathType: Prefix, backend: { service: { name: catalog, port: { number: 8080 } } } }
