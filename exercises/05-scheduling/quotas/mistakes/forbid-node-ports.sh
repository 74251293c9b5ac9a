# catches: toll
# message: free-one-refused
kubectl create quota ports --hard=services.nodeports=0
