cat > controller.yaml <<'END'
apiVersion: v1
kind: ServiceAccount
metadata: { name: controller }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: controller }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit }
subjects: [{ kind: ServiceAccount, name: controller }]
---
apiVersion: v1
kind: Pod
metadata: { name: controller }
spec:
  serviceAccountName: controller
  containers:
    - name: controller
      image: alpine/k8s:1.36.3
      command: [sh, -c]
      args:
        - |
          while sleep 3; do
            desired=$(kubectl get configmap worker-pool -o jsonpath='{.data.replicas}') || continue
            actual=$(kubectl get pods -l app=worker -o name | wc -l)
            for n in $(seq $((desired - actual))); do
              kubectl run worker-$RANDOM --labels=app=worker --image=nginx:1.27
            done
            for pod in $(kubectl get pods -l app=worker -o name | tail -n +$((desired + 1))); do
              kubectl delete $pod
            done
          done
END
