apiVersion: v1
kind: Namespace
metadata: {name: fair}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: carousel, namespace: fair}
spec:
  replicas: 2
  selector:
    matchLabels: {app: carousel}
  template:
    metadata:
      labels: {app: carousel}
    spec:
      containers:
      - name: horses
        image: hashicorp/http-echo:1.0
        args: ["-text=round and round we go"]
---
apiVersion: v1
kind: Service
metadata: {name: carousel, namespace: fair}
spec:
  type: LoadBalancer
  selector: {app: carousel}
  ports:
  - {port: 80, targetPort: 5678}
