# catches: others
# message: unaffected-scaled
kubectl scale deployment pricing portal --replicas=0
