# catches: no-load-balancers
# message: service-refused
kubectl create quota ports --hard=services.nodeports=0
