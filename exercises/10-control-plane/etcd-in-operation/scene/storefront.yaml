apiVersion: v1
kind: ConfigMap
metadata:
  name: pricing
data:
  currency: EUR
  free-shipping-from: "50"
  vat-percent: "19"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: storefront
spec:
  replicas: 1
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
