kubectl logs orders-api -n orders -c app | grep ERROR > errors.txt
kubectl logs orders-api -n orders -c log-shipper --previous > previous.txt
