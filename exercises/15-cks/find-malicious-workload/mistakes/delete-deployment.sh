# catches: scale-down
# message: destroyed
kubectl delete deployment pricing
