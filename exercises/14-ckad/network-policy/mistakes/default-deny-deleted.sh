# catches: rules
# message: destroyed
kubectl delete networkpolicy nobody -n castle
