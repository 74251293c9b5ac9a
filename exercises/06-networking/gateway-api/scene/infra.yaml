# Shared infrastructure. The owner of the Gateway decides which routes may attach to it.
apiVersion: v1
kind: Namespace
metadata: { name: infra }
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: public, namespace: infra }
spec:
  gatewayClassName: generic
  listeners:
    - name: http
      port: 80
      protocol: HTTP
      hostname: "*.apps.example"
      allowedRoutes:
        namespaces:
          from: Selector
          selector: { matchLabels: { gateway-access: granted } }
---
# A shared backend in its own namespace.
apiVersion: v1
kind: Namespace
metadata: { name: payments }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: payments-api, namespace: payments }
spec:
  selector: { matchLabels: { app: payments-api } }
  template:
    metadata: { labels: { app: payments-api } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=payment accepted"] }
---
apiVersion: v1
kind: Service
metadata: { name: payments-api, namespace: payments }
spec:
  selector: { app: payments-api }
  ports: [{ port: 80, targetPort: 5678 }]
---
# An untrusted namespace with a route that tries to capture all requests.
apiVersion: v1
kind: Namespace
metadata: { name: sandbox }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: catch-all, namespace: sandbox }
spec:
  parentRefs: [{ name: public, namespace: infra }]
