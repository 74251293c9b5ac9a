apiVersion: v1
kind: Namespace
metadata: { name: platform }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: monitoring, namespace: platform }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: app-runtime, namespace: platform }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: deployer, namespace: platform }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: read-pods, namespace: platform }
rules: [{ apiGroups: [""], resources: [pods], verbs: [get, list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: read-configmaps, namespace: platform }
rules: [{ apiGroups: [""], resources: [configmaps], verbs: [get, list] }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: monitoring, namespace: platform }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: read-pods }
subjects: [{ kind: ServiceAccount, name: monitoring }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: app-runtime, namespace: platform }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: read-configmaps }
subjects: [{ kind: ServiceAccount, name: app-runtime }]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: deployer, namespace: platform }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin }
subjects: [{ kind: ServiceAccount, name: deployer }]
---
apiVersion: v1
kind: ConfigMap
metadata: { name: feature-flags, namespace: platform }
data: { new-checkout: enabled }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: config-sync, namespace: platform }
spec:
  selector: { matchLabels: { app: config-sync } }
  template:
    metadata: { labels: { app: config-sync } }
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: sync
        image: alpine/k8s:1.36.2
        command: [sh, -c, "while true; do kubectl get configmaps; sleep 20; done"]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: thumbnailer, namespace: platform }
spec:
  selector: { matchLabels: { app: thumbnailer } }
  template:
    metadata: { labels: { app: thumbnailer } }
    spec:
      terminationGracePeriodSeconds: 0
      serviceAccountName: deployer
      containers: [{ name: worker, image: "busybox:1.36", command: [sleep, 10d] }]
