# catches: default-requests
# message: not-five
kubectl delete limitrange defaults
kubectl delete pods -l app=inventory
