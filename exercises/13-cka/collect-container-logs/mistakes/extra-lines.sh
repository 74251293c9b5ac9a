# catches: errors
# message: other-lines
kubectl logs orders-api -n orders -c app | grep ERROR > errors.txt
kubectl logs orders-api -n orders -c log-shipper --previous > previous.txt
kubectl logs orders-api -n orders -c app >> errors.txt
