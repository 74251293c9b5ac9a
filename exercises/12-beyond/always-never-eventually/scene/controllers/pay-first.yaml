# Creates the payment, then marks the order as paid.
apiVersion: v1
kind: ServiceAccount
metadata: { name: billing }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: billing }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects: [{ kind: ServiceAccount, name: billing }]
---
apiVersion: v1
kind: Pod
metadata: { name: billing }
spec:
  serviceAccountName: billing
  containers:
  - name: billing
    image: alpine/k8s:1.36.3
    command: [sh, -c]
    args:
    - |
      while sleep 3; do
        for order in $(kubectl get configmaps -l order=open -o jsonpath='{.items[*].metadata.name}'); do
          kubectl create configmap payment-$RANDOM
          kubectl label configmap $order order=paid --overwrite
        done
      done
