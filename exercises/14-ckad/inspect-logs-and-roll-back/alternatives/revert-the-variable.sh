kubectl logs -n orders -l app=order-worker | grep ERROR > error.txt
kubectl set env deployment order-worker -n orders DB_HOST=orders-db
kubectl get pods -n orders -l app=reports -o name > top-pod.txt
