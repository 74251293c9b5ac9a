answer probability 0.2
kubectl patch service booking -p '{"spec":{"sessionAffinity":"None","externalTrafficPolicy":"Local"}}'
# allow-mutant value:3 because more replicas also put a Pod on every node
kubectl scale deployment booking --replicas=3
