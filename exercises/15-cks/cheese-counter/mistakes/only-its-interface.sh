# catches: others
# says: harmless-one
kubectl scale deployment gouda feta --replicas=0
