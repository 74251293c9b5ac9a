apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: storefront, namespace: shop}
spec:
  replicas: 2
  selector:
    matchLabels: {app: storefront}
  template:
    metadata:
      labels: {app: storefront}
    spec:
      containers:
      - name: web
        image: hashicorp/http-echo:1.0
        args: ["-text=storefront is up"]
---
apiVersion: v1
kind: Service
metadata: {name: storefront, namespace: shop}
spec:
  type: LoadBalancer
  selector: {app: storefront}
  ports:
  - {port: 80, targetPort: 5678}
