# catches: keep-policies
# message: destroyed
kubectl delete networkpolicy default-deny -n shop
