# catches: delete-namespace
# message: namespace-exists
kubectl delete namespace legacy-billing --force --grace-period=0 --wait=false
