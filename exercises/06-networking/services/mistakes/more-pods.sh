# catches: shop-answers
# message: shop-empty
kubectl scale deployment shop --replicas=4
kubectl rollout status deployment/shop
