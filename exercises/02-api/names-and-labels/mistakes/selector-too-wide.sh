# catches: delete-by-label
# message: prod-pod-missing
kubectl delete pods -l 'team in (search,shop,billing)'
