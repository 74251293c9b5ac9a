# catches: shop-answers
# message: no-backend
kubectl scale deployment shop --replicas=4
kubectl rollout status deployment/shop
