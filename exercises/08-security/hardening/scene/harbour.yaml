apiVersion: v1
kind: Secret
metadata:
  name: safe
stringData:
  combination: 12-34-56
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: tide-table
data:
  high: "06:12"
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: seagull
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: seagull
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects:
  - { kind: ServiceAccount, name: seagull, namespace: default }
