# catches: singers
# message: sent-home
kubectl apply --server-side --force-conflicts -f scene/choir.yaml
sleep 30
