# The application of the shop team.
apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web-v1, namespace: shop }
spec:
  selector: { matchLabels: { app: web-v1 } }
  template:
    metadata: { labels: { app: web-v1 } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=storefront version-1"] }
---
apiVersion: v1
kind: Service
metadata: { name: web-v1, namespace: shop }
spec:
  selector: { app: web-v1 }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web-v2, namespace: shop }
spec:
  selector: { matchLabels: { app: web-v2 } }
  template:
    metadata: { labels: { app: web-v2 } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=storefront version-2"] }
---
apiVersion: v1
kind: Service
metadata: { name: web-v2, namespace: shop }
spec:
  selector: { app: web-v2 }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: storefront, namespace: shop }
spec:
  parentRefs: [{ name: public, namespace: infra }]
  hostnames: [shop.apps.example]
  rules:
    - matches: [{ path: { value: /pay } }]
      backendRefs: [{ name: payments-api, namespace: payments, port: 80 }]
    - backendRefs: [{ name: web-v1, port: 80 }]
