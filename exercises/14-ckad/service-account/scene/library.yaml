apiVersion: v1
kind: Namespace
metadata: { name: library }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: visitor, namespace: library }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: reader, namespace: library }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: director, namespace: library }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: look-around, namespace: library }
rules: [{ apiGroups: [""], resources: [pods], verbs: [get, list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: read-books, namespace: library }
rules: [{ apiGroups: [""], resources: [configmaps], verbs: [get, list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: visitors, namespace: library }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: look-around }
subjects: [{ kind: ServiceAccount, name: visitor }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: readers, namespace: library }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: read-books }
subjects: [{ kind: ServiceAccount, name: reader }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: directors, namespace: library }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin }
subjects: [{ kind: ServiceAccount, name: director }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: moby-dick, namespace: library }
data: { begins: Call me Ishmael. }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: catalogue, namespace: library }
spec:
  selector: { matchLabels: { app: catalogue } }
  template:
    metadata: { labels: { app: catalogue } }
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: clerk
        image: alpine/k8s:1.36.2
        command: [sh, -c, "while true; do kubectl get configmaps; sleep 20; done"]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cleaner, namespace: library }
spec:
  selector: { matchLabels: { app: cleaner } }
  template:
    metadata: { labels: { app: cleaner } }
    spec:
      terminationGracePeriodSeconds: 0
      serviceAccountName: director
      containers: [{ name: broom, image: "busybox:1.36", command: [sleep, 10d] }]
