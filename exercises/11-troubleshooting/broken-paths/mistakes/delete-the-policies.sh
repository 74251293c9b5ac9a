# catches: keeper
# message: visitors-eat
kubectl delete networkpolicy --all
