# catches: remove
# message: listens
kubectl delete pod debug-server-node-1 --now
