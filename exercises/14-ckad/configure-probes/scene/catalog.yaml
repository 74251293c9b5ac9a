apiVersion: apps/v1
kind: Deployment
metadata: { name: catalog }
spec:
  replicas: 2
  selector: { matchLabels: { app: catalog } }
  template:
    metadata: { labels: { app: catalog } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: catalog
        image: busybox:1.36
        # Serves /ready 30 seconds after it starts. If /healthz fails, only a restart restores it.
        command:
        - sh
        - -c
        - mkdir /www; echo ok > /www/healthz; httpd -f -p 8080 -h /www & sleep 30; echo ok > /www/ready; sleep 1d
        livenessProbe:
          httpGet: { path: /ready, port: 8080 }
          periodSeconds: 5
---
apiVersion: v1
kind: Service
metadata: { name: catalog }
spec:
  selector: { app: catalog }
  ports: [{ port: 80, targetPort: 8080 }]
