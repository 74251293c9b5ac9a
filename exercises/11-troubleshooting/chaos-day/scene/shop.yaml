apiVersion: apps/v1
kind: Deployment
metadata: { name: storefront }
spec:
  replicas: 2
  selector: { matchLabels: { app: storefront } }
  template:
    metadata: { labels: { app: storefront } }
    spec:
      terminationGracePeriodSeconds: 5
      containers:
      - name: shop
        image: busybox:1.36
        env: [{ name: DOC_ROOT, value: www }]
        command:
        - sh
        - -c
        - mkdir /$DOC_ROOT; echo Welcome to the shop > /www/index.html; exec httpd -f -p 8080 -h /$DOC_ROOT
---
apiVersion: v1
kind: Service
metadata: { name: storefront }
spec:
  type: NodePort
  selector: { app: storefront }
  ports: [{ port: 80, targetPort: 8080, nodePort: 30080 }]
