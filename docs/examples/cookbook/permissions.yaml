# The pipeline can update Deployments and read one ConfigMap, and has no other permission.
apiVersion: kubefold/v1
kind: Check
metadata: {name: permissions}
spec:
  steps:
  - run: kubectl delete deployment web --as system:serviceaccount:default:ci
    refused: cannot delete
  expect:
  - always: >-
      permissions('serviceaccount:default/ci').exactly([
      {'verbs': ['get', 'patch'], 'resources': ['deployments']},
      {'verbs': ['get'], 'resources': ['configmaps'], 'names': ['web']}
      ])
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: ci}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: ci}
rules:
- {apiGroups: [apps], resources: [deployments], verbs: [get, patch]}
- {apiGroups: [''], resources: [configmaps], resourceNames: [web], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ci}
subjects: [{kind: ServiceAccount, name: ci, namespace: default}]
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: ci}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: registry.example/web:1
