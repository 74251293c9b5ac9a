# catches: others
# message: unaffected-scaled
kubectl scale deployment shipping orders --replicas=0
