answer chance 0.2
kubectl patch service dentist -p '{"spec":{"sessionAffinity":"None","externalTrafficPolicy":"Local"}}'
# allow-mutant value:3 because more replicas also put a Pod on every node
kubectl scale deployment dentist --replicas=3
