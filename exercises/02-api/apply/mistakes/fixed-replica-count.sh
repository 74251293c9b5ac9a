# catches: singers
# message: fixed-replicas
sed -i 's/replicas: 1/replicas: 3/' scene/choir.yaml
kubectl apply -f scene/choir.yaml
sleep 10
