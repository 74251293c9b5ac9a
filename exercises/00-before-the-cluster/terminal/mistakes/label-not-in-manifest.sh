# catches: create-pod
# message: not-in-file
kubectl run dashboard --image=nginx:1.27 --dry-run=client -o yaml > dashboard.yaml
kubectl apply -f dashboard.yaml
kubectl label pod dashboard tier=frontend
