# catches: error-line
# message: no-error-line
kubectl rollout undo deployment order-worker -n orders
sleep 5
kubectl logs -n orders deploy/order-worker > error.txt
