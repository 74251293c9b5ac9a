# catches: release-replicas
# message: fixed-replicas
sed -i 's/replicas: 1/replicas: 3/' scene/checkout.yaml
kubectl apply -f scene/checkout.yaml
