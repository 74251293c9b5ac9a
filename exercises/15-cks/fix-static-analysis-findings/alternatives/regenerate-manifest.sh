kubectl create deployment web --image=nginx:1.27 --replicas=2 --dry-run=client -o yaml > scene/web.yaml
kubectl apply -f scene/web.yaml
