# catches: previous
# message: not-previous
kubectl logs orders-api -n orders -c log-shipper > previous.txt
