# catches: open-sea
# message: not-in-file
kubectl run shark --image=nginx:1.27 --dry-run=client -o yaml > shark.yaml
kubectl apply -f shark.yaml
kubectl label pod shark tank=open
