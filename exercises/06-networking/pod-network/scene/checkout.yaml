apiVersion: v1
kind: Pod
metadata: { name: checkout, labels: { app: checkout } }
spec:
  nodeName: node-1
  containers:
    - { name: checkout, image: "nginx:1.27" }
---
apiVersion: v1
kind: Service
metadata: { name: checkout }
spec:
  clusterIP: None
  selector: { app: checkout }
