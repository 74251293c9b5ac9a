# catches: error-line
# message: extra-lines
kubectl logs -n orders deploy/order-worker | grep -v WARN > error.txt
