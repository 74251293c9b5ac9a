# catches: cheese
# message: not-all-open
kubectl delete limitrange stalls
kubectl delete pods -l app=cheese
