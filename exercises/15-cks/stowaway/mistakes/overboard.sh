# catches: gone
# says: listens
kubectl delete pod stowaway-node-1 --now
