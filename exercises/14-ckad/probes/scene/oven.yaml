apiVersion: apps/v1
kind: Deployment
metadata: { name: oven }
spec:
  replicas: 2
  selector: { matchLabels: { app: oven } }
  template:
    metadata: { labels: { app: oven } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: oven
        image: busybox:1.36
        # Serves /bread 30 seconds after it starts. If /fire fails, only a restart restores it.
        command:
        - sh
        - -c
        - mkdir /www; echo it burns > /www/fire; httpd -f -p 8080 -h /www & sleep 30; echo warm bread > /www/bread; sleep 1d
        livenessProbe:
          httpGet: { path: /bread, port: 8080 }
          periodSeconds: 5
---
apiVersion: v1
kind: Service
metadata: { name: oven }
spec:
  selector: { app: oven }
  ports: [{ port: 80, targetPort: 8080 }]
