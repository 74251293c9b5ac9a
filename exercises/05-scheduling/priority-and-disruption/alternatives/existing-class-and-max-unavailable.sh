kubectl patch deployment tower -p '{"spec":{"template":{"spec":{"priorityClassName":"passengers"}}}}'
kubectl rollout status deployment/tower
kubectl create pdb counters --selector=app=check-in --max-unavailable=1
sleep 5
kubectl cordon node-2
kubectl drain node-2 --ignore-daemonsets
