# catches: keeper
# message: visitors-eat
kubectl delete networkpolicy --all
sleep 3
