# catches: out
# message: destroyed
kubectl delete deployment room-2
