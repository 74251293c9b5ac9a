apiVersion: v1
kind: ServiceAccount
metadata: { name: prompter }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: script }
data: { line: "To bolt, or not to bolt" }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: theatre-all }
rules:
- { apiGroups: [""], resources: ["*"], verbs: ["*"] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: open-rehearsal }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: theatre-all }
subjects:
- { apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:unauthenticated" }
- { apiGroup: rbac.authorization.k8s.io, kind: Group, name: "system:authenticated" }
