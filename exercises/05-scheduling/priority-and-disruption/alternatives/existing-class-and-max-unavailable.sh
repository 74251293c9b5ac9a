kubectl patch deployment payments -p '{"spec":{"template":{"spec":{"priorityClassName":"customer-facing"}}}}'
kubectl rollout status deployment/payments
kubectl create pdb checkout-budget --selector=app=checkout --max-unavailable=1
sleep 5
kubectl cordon node-2
kubectl drain node-2 --ignore-daemonsets
