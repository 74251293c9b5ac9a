# catches: guests
# message: wrong-one
kubectl scale deployment room-2 reception --replicas=0
