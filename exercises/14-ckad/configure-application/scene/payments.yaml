apiVersion: v1
kind: Namespace
metadata: { name: payments }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: payments-api, namespace: payments }
spec:
  selector: { matchLabels: { app: payments-api } }
  template:
    metadata: { labels: { app: payments-api } }
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: api
        image: busybox:1.36
        command: [sh, -c, "cat /etc/payments/app.properties; sleep 10d"]
