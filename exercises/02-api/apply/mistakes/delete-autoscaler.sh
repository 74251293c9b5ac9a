# catches: release-replicas
# message: no-autoscaler
kubectl delete hpa checkout-hpa
sed -i 's/replicas: 1/replicas: 3/' scene/checkout.yaml
kubectl apply -f scene/checkout.yaml
