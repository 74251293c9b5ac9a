# catches: beans
# message: not-bound
kubectl get pvc beans -o yaml > beans.yaml
kubectl replace --force -f beans.yaml
