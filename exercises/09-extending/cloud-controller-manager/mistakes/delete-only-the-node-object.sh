# catches: delete-instance
# message: instance-exists
kubectl delete node node-3
