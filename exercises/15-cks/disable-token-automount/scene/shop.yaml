apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: order-operator, namespace: shop }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront, namespace: shop }
spec:
  selector: { matchLabels: { app: storefront } }
  template:
    metadata: { labels: { app: storefront } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: order-operator, namespace: shop }
spec:
  selector: { matchLabels: { app: order-operator } }
  template:
    metadata: { labels: { app: order-operator } }
    spec:
      serviceAccountName: order-operator
      terminationGracePeriodSeconds: 1
      containers:
      - { name: main, image: "busybox:1.36", command: [sleep, 1d] }
