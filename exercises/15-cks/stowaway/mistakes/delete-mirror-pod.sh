# catches: gone
# message: listens
kubectl delete pod stowaway-node-1 --now
