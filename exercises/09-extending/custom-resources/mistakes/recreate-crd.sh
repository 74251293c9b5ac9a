# catches: recipient
# message: missing
kubectl delete -f scene/parcels.yaml
kubectl apply -f scene/parcels.yaml
