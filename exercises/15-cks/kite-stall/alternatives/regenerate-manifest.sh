kubectl create deployment kite --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml > scene/kite.yaml
kubectl apply -f scene/kite.yaml
