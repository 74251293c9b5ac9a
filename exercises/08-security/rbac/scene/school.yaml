apiVersion: apps/v1
kind: Deployment
metadata:
  name: timetable
spec:
  selector:
    matchLabels:
      app: timetable
  template:
    metadata:
      labels:
        app: timetable
    spec:
      containers:
      - name: web
        image: nginx:1.27
---
apiVersion: v1
kind: Secret
metadata:
  name: exam-questions
stringData:
  first: Who may read this?
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: bell
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: bell-is-important
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: cluster-admin
subjects:
- kind: ServiceAccount
  name: bell
  namespace: default
