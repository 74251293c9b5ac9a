# catches: hole
# message: destroyed
kubectl delete deployment gouda
