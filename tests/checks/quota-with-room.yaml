# The ResourceQuota has room for the surge Pod.
apiVersion: kubefold/v1
kind: Check
metadata:
  name: quota-with-room
spec:
  steps:
  - after: 5s
    run: kubectl set image deployment/web web=nginx:1.28
  expect:
  - eventually: pods.all(p, p.spec.containers.all(c, c.image == 'nginx:1.28'))
  - never: resourcequotas.exists(q, int(q.status.used.pods) > int(q.status.hard.pods))
    because: usage must stay within the quota
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: small
spec:
  hard: {pods: "4"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 3
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: web
        image: nginx:1.27
