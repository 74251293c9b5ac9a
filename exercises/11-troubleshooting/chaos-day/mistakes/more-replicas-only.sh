# catches: availability-95
# message: too-few-served
kubectl scale deployment storefront --replicas=6
