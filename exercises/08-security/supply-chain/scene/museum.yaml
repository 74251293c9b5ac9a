apiVersion: v1
kind: Service
metadata: { name: tickets }
spec: { selector: { app: tickets }, ports: [{ port: 80 }] }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: tickets }
spec:
  replicas: 2
  selector: { matchLabels: { app: tickets } }
  template:
    metadata: { labels: { app: tickets } }
    spec:
      containers:
      - name: desk
        image: busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090
        command: [sh, -c, "mkdir /www; echo One ticket, please. > /www/index.html; httpd -f -p 80 -h /www"]
---
# Runs untrusted code that visitors submit.
apiVersion: apps/v1
kind: Deployment
metadata: { name: workshop }
spec:
  selector: { matchLabels: { app: workshop } }
  template:
    metadata: { labels: { app: workshop } }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
      - name: bench
        image: busybox@sha256:c73a40daa8cfa31f7d2f0dcf1a7db972cf94f3e580d7ec9a77c51e522fdc9090
        command: [sleep, 1d]
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: cleaner }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: cleaner }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects:
  - { kind: ServiceAccount, name: cleaner, namespace: default }
