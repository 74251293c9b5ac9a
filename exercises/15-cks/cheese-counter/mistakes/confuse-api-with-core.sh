# catches: others
# message: harmless-one
kubectl scale deployment gouda feta --replicas=0
