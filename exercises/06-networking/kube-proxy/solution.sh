answer chance 0.2
kubectl patch service dentist -p '{"spec":{"sessionAffinity":"None","externalTrafficPolicy":"Local"}}'
kubectl scale deployment dentist --replicas=3
