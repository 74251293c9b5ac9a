apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront
spec:
  replicas: 2
  selector:
    matchLabels:
      app: storefront
  template:
    metadata:
      labels:
        app: storefront
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: feature-flags
data:
  newCheckout: "true"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: flags-cache
data:
  enabled: newCheckout
---
apiVersion: v1
kind: Namespace
metadata:
  name: legacy-billing
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: invoice-bucket
  namespace: legacy-billing
  finalizers:
  - storage.example.com/delete-bucket
data:
  bucket: invoices-2023
