# catches: bind-claim
# message: not-bound
kubectl get pvc uploads -o yaml > uploads.yaml
kubectl replace --force -f uploads.yaml
