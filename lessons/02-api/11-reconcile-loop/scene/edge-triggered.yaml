apiVersion: v1
kind: ServiceAccount
metadata: { name: edge-controller }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: edge-controller }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects: [{ kind: ServiceAccount, name: edge-controller }]
---
apiVersion: v1
kind: Pod
metadata: { name: edge-controller }
spec:
  serviceAccountName: edge-controller
  containers:
  - name: edge-controller
    image: alpine/k8s:1.36.3
    command: [sh, -c]
    args:
    - |
      kubectl get pods -l app=worker --watch-only --output-watch-events --no-headers |
        while read event name rest; do
          [ $event = DELETED ] && kubectl run worker-$RANDOM --labels=app=worker --image=nginx:1.27
        done
