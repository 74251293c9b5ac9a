# catches: thrift
# message: still-paid
kubectl delete node node-3
