# catches: tower
# message: by-hand
kubectl scale deployment souvenirs --replicas=5
