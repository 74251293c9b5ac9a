kubectl run hello --image=nginx:1.27
kubectl run frontend --image=nginx:1.27 --dry-run=client -o yaml | kubectl apply --server-side -f -
sleep 10
answer which-node $(kubectl get pod hello -o wide --no-headers | awk '{print $7}')
answer which-address $(kubectl get pod hello -o wide --no-headers | awk '{print $6}')
kubectl delete pod/hello --now
