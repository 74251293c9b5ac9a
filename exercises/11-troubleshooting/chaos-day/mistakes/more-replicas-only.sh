# catches: nearly-all
# message: too-few-served
kubectl scale deployment umbrellas --replicas=6
