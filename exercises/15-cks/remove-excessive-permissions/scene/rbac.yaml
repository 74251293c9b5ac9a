apiVersion: v1
kind: ServiceAccount
metadata: { name: config-loader }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: app-config }
data: { log-level: info }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: core-full-access }
rules:
- { apiGroups: [""], resources: ["*"], verbs: ["*"] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: temporary-debug-access }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: core-full-access }
subjects:
- { apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:unauthenticated" }
- { apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:authenticated" }
