# catches: singers
# message: fixed-replicas
kubectl apply --server-side --force-conflicts -f scene/choir.yaml
sleep 30
