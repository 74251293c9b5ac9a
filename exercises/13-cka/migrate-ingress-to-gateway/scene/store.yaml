apiVersion: v1
kind: Pod
metadata: { name: web, namespace: store, labels: { app: web } }
spec:
  containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: ["-text=home page"] }]
---
apiVersion: v1
kind: Pod
metadata: { name: products, namespace: store, labels: { app: products } }
spec:
  containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: ["-text=product list"] }]
---
apiVersion: v1
kind: Pod
metadata: { name: cart, namespace: store, labels: { app: cart } }
spec:
  containers: [{ name: main, image: "hashicorp/http-echo:1.0", args: ["-text=shopping cart"] }]
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: store }
spec:
  selector: { app: web }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: products, namespace: store }
spec:
  selector: { app: products }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: Service
metadata: { name: cart, namespace: store }
spec:
  selector: { app: cart }
  ports: [{ port: 8080, targetPort: 5678 }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: store, namespace: store }
spec:
  ingressClassName: retired
  rules:
  - host: store.example.com
    http:
      paths:
      - { path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }
      - { path: /products, pathType: Prefix, backend: { service: { name: products, port: { number: 80 } } } }
      - { path: /cart, pathType: Exact, backend: { service: { name: cart, port: { number: 8080 } } } }
