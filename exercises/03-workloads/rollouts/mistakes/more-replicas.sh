# catches: zero-downtime
# message: changed
kubectl scale deployment storefront --replicas=8
