# The application of the bakery team.
apiVersion: v1
kind: Namespace
metadata: { name: bakery }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: bread, namespace: bakery }
spec:
  selector: { matchLabels: { app: bread } }
  template:
    metadata: { labels: { app: bread } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=bread, as always"] }
---
apiVersion: v1
kind: Service
metadata: { name: bread, namespace: bakery }
spec:
  selector: { app: bread }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: new-bread, namespace: bakery }
spec:
  selector: { matchLabels: { app: new-bread } }
  template:
    metadata: { labels: { app: new-bread } }
    spec:
      containers:
        - { name: main, image: "hashicorp/http-echo:1.0", args: ["-text=bread, with walnuts"] }
---
apiVersion: v1
kind: Service
metadata: { name: new-bread, namespace: bakery }
spec:
  selector: { app: new-bread }
  ports: [{ port: 80, targetPort: 5678 }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: stall, namespace: bakery }
spec:
  parentRefs: [{ name: door, namespace: hall }]
  hostnames: [bakery.market.example]
  rules:
    - matches: [{ path: { value: /pay } }]
      backendRefs: [{ name: till, namespace: bank, port: 80 }]
    - backendRefs: [{ name: bread, port: 80 }]
