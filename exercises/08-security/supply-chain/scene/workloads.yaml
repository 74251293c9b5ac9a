apiVersion: v1
kind: Service
metadata: { name: checkout }
spec: { selector: { app: checkout }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: checkout }
spec:
  replicas: 2
  selector: { matchLabels: { app: checkout } }
  template:
    metadata: { labels: { app: checkout } }
    spec:
      containers:
      - name: web
        image: busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090
        command: [sh, -c, "mkdir /www; echo checkout is up > /www/index.html; httpd -f -p 80 -h /www"]
---
# Runs untrusted code that customers submit.
apiVersion: apps/v1
kind: Deployment
metadata: { name: code-runner }
spec:
  selector: { matchLabels: { app: code-runner } }
  template:
    metadata: { labels: { app: code-runner } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: runner
        image: busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090
        command: [sleep, 1d]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: backup-agent }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: backup-agent }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects:
  - { kind: ServiceAccount, name: backup-agent, namespace: default }
