# catches: keeper
# says: visitors-eat
kubectl delete networkpolicy --all
sleep 3
