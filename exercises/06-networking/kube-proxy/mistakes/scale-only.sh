# catches: origin
# message: from-the-corridor
kubectl scale deployment dentist --replicas=6
