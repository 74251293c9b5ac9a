kubectl logs orders-api -n orders --all-containers --timestamps | grep ERROR > errors.txt
kubectl logs orders-api -n orders -c log-shipper -p --timestamps > previous.txt
