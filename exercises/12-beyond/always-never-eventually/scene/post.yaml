# A controller that starts a courier for each ConfigMap with the label post=waiting.
apiVersion: v1
kind: ServiceAccount
metadata: { name: postmaster }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: postmaster }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects: [{ kind: ServiceAccount, name: postmaster }]
---
apiVersion: v1
kind: Pod
metadata: { name: postmaster }
spec:
  serviceAccountName: postmaster
  containers:
  - name: postmaster
    image: alpine/k8s:1.36.3
    command: [sh, -c]
    args:
    - |
      while sleep 3; do
        for letter in $(kubectl get configmaps -l post=waiting -o jsonpath='{.items[*].metadata.name}'); do
          kubectl create job courier-$RANDOM --image=busybox:1.37 -- sleep 5
          kubectl label configmap $letter post=sent --overwrite
        done
      done
