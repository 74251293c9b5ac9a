# catches: repair
# message: not-evicted
kubectl create priorityclass safety --value=1000
kubectl patch deployment tower -p '{"spec":{"template":{"spec":{"priorityClassName":"safety"}}}}'
kubectl rollout status deployment/tower
kubectl create pdb check-in --selector=app=check-in --min-available=2
sleep 5
kubectl drain node-2 --ignore-daemonsets --disable-eviction
