# catches: resources
# message: destroyed
kubectl delete quota compute -n team-a
