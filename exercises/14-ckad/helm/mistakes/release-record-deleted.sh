# catches: rumour
# message: still-told
kubectl delete secret -n town -l owner=helm,name=rumour
