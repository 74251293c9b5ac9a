# catches: remove-variable
# message: not-ready
kubectl scale deployment billing --replicas=0
