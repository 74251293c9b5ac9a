apiVersion: v1
kind: Pod
metadata: { name: frontend, namespace: shop, labels: { app: frontend } }
spec: { containers: [{ name: main, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Pod
metadata: { name: api, namespace: shop, labels: { app: api } }
spec: { containers: [{ name: main, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Pod
metadata: { name: inventory, namespace: shop, labels: { app: inventory } }
spec: { containers: [{ name: main, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Pod
metadata: { name: reports, namespace: shop, labels: { app: reports } }
spec: { containers: [{ name: main, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: api, namespace: shop }
spec: { selector: { app: api }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: inventory, namespace: shop }
spec: { selector: { app: inventory }, ports: [{ port: 80 }] }
