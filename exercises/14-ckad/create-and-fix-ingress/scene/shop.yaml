apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: products, namespace: shop }
spec:
  selector: { matchLabels: { app: products } }
  template:
    metadata: { labels: { app: products } }
    spec: { containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: [-text=product list] }] }
---
apiVersion: v1
kind: Service
metadata: { name: products, namespace: shop }
spec: { selector: { app: products }, ports: [{ name: web, port: 8080, targetPort: 5678 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: checkout, namespace: shop }
spec:
  selector: { matchLabels: { app: checkout } }
  template:
    metadata: { labels: { app: checkout } }
    spec: { containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: [-text=checkout page] }] }
---
apiVersion: v1
kind: Service
metadata: { name: checkout, namespace: shop }
spec: { selector: { app: checkout }, ports: [{ port: 80, targetPort: 5678 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: checkout, namespace: shop }
spec:
  ingressClassName: generic
  rules:
  - host: checkout.shop.example
    http:
      paths:
      - path: /
        pathType: Exact
        backend: { service: { name: checkout-svc, port: { number: 80 } } }
