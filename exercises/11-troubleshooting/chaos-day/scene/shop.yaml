apiVersion: apps/v1
kind: Deployment
metadata: { name: umbrellas }
spec:
  replicas: 2
  selector: { matchLabels: { app: umbrellas } }
  template:
    metadata: { labels: { app: umbrellas } }
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: shop
        image: busybox:1.36
        env: [{ name: SHELF, value: umbrellas }]
        command:
        - sh
        - -c
        - mkdir /$SHELF; echo three umbrellas left > /umbrellas/index.html; exec httpd -f -p 8080 -h /$SHELF
---
apiVersion: v1
kind: Service
metadata: { name: umbrellas }
spec:
  type: NodePort
  selector: { app: umbrellas }
  ports: [{ port: 80, targetPort: 8080, nodePort: 30080 }]
