# catches: quiet
# message: not-ready
kubectl scale deployment kitchen --replicas=0
