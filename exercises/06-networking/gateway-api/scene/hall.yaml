# Shared infrastructure. The owner of the Gateway decides which routes may attach to it.
apiVersion: v1
kind: Namespace
metadata: { name: hall }
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: door, namespace: hall }
spec:
  gatewayClassName: generic
  listeners:
    - name: http
      port: 80
      protocol: HTTP
      hostname: "*.market.example"
      allowedRoutes:
        namespaces:
          from: Selector
          selector: { matchLabels: { stall: rented } }
---
# A shared backend in its own namespace.
apiVersion: v1
kind: Namespace
metadata: { name: bank }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: till, namespace: bank }
spec:
  selector: { matchLabels: { app: till } }
  template:
    metadata: { labels: { app: till } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=thank you for paying"] }
---
apiVersion: v1
kind: Service
metadata: { name: till, namespace: bank }
spec:
  selector: { app: till }
  ports: [{ port: 80, targetPort: 5678 }]
---
# An untrusted namespace with a route that tries to capture all requests.
apiVersion: v1
kind: Namespace
metadata: { name: alley }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: pickpocket, namespace: alley }
spec:
  parentRefs: [{ name: door, namespace: hall }]
