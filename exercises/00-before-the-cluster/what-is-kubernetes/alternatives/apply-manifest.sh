sed -i 's/replicas: 1/replicas: 3/' scene/shop.yaml
kubectl apply -f scene/shop.yaml
kubectl delete pods -l app=shop
sleep 10
answer chooses-node the scheduler
answer starts-containers Kubelet
