# catches: attach-route
# message: destroyed
kubectl delete httproute catch-all -n sandbox
