# catches: fix-shop
# message: changed
kubectl scale deployment shop --replicas=4
kubectl rollout status deployment/shop
