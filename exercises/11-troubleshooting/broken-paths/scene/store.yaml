apiVersion: apps/v1
kind: Deployment
metadata: { name: products }
spec:
  selector: { matchLabels: { app: products } }
  template:
    metadata: { labels: { app: products } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=240 products"] }
---
apiVersion: v1
kind: Service
metadata: { name: products }
spec:
  selector: { app: products }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cart }
spec:
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=cart is empty"] }
---
apiVersion: v1
kind: Service
metadata: { name: cart }
spec:
  selector: { app: cart }
  ports: [{ port: 80, targetPort: 80 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: search }
spec:
  selector: { matchLabels: { app: search } }
  template:
    metadata: { labels: { app: search } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=search index ready"] }
---
apiVersion: v1
kind: Service
metadata: { name: search }
spec:
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: search-manual
  labels: { kubernetes.io/service-name: search }
addressType: IPv4
ports: [{ port: 5678 }]
endpoints: [{ addresses: [10.244.1.99] }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: payments }
spec:
  selector: { matchLabels: { app: payments } }
  template:
    metadata: { labels: { app: payments } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=payment accepted"] }
---
apiVersion: v1
kind: Service
metadata: { name: payments }
spec:
  selector: { app: payments }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tax-api }
spec:
  selector: { matchLabels: { app: tax-api } }
  template:
    metadata: { labels: { app: tax-api } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=tax rate 19"] }
---
apiVersion: v1
kind: Service
metadata: { name: tax-api }
spec:
  selector: { app: tax-api }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: v1
kind: Pod
metadata: { name: checkout, labels: { role: checkout-api } }
spec:
  containers:
    - { name: main, image: "busybox:1.36", command: [sleep, 100d] }
---
apiVersion: v1
kind: Pod
metadata: { name: invoicer, labels: { role: invoicer } }
spec:
  containers:
    - { name: main, image: "busybox:1.36", command: [sleep, 100d] }
---
apiVersion: v1
kind: Pod
metadata: { name: frontend, labels: { role: frontend } }
spec:
  containers:
    - { name: main, image: "busybox:1.36", command: [sleep, 100d] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: payments }
spec:
  podSelector: { matchLabels: { app: payments } }
  ingress:
    - from: [{ podSelector: { matchLabels: { role: checkout } } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: invoicer }
spec:
  podSelector: { matchLabels: { role: invoicer } }
  policyTypes: [Egress]
  egress:
    - to: [{ podSelector: { matchLabels: { app: tax-api } } }]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: store }
spec:
  ingressClassName: generic
  rules:
    - host: store.example
      http:
        paths:
          - { path: /products, pathType: Prefix, backend: { service: { name: products, port: { number: 80 } } } }
          - { path: /cart, pathType: Prefix, backend: { service: { name: cart, port: { number: 80 } } } }
          - { path: /search, pathType: Prefix, backend: { service: { name: search, port: { number: 80 } } } }
