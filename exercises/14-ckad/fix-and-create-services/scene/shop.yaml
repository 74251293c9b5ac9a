apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cart, namespace: shop }
spec:
  replicas: 2
  selector: { matchLabels: { app: cart } }
  template:
    metadata: { labels: { app: cart, stable: "yes" } }
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: app
        image: hashicorp/http-echo:1.0
        args: [-text=cart service, -listen=:7070]
        ports: [{ name: http, containerPort: 7070 }]
---
apiVersion: v1
kind: Service
metadata: { name: cart, namespace: shop }
spec:
  selector: { app: cart, stable: "true" }
  ports: [{ port: 80, targetPort: 7000 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: search, namespace: shop }
spec:
  selector: { matchLabels: { app: search } }
  template:
    metadata: { labels: { app: search } }
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{ name: app, image: "hashicorp/http-echo:1.0", args: [-text=search service] }]
---
apiVersion: v1
kind: Pod
metadata: { name: client }
spec: { containers: [{ name: client, image: curlimages/curl, command: [sleep, infinity] }] }
