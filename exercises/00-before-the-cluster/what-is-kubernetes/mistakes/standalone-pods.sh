# catches: three-replicas
# message: wrong-replicas
kubectl run shop-2 --image=nginx:1.27 --labels=app=shop
kubectl run shop-3 --image=nginx:1.27 --labels=app=shop
sleep 10
