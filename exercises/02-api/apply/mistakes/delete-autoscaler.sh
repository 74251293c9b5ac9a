# catches: singers
# message: no-autoscaler
kubectl delete hpa conductor
sed -i 's/replicas: 1/replicas: 3/' scene/choir.yaml
kubectl apply -f scene/choir.yaml
sleep 10
