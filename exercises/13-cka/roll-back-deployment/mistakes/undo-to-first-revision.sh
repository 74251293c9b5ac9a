# catches: rollback
# message: wrong-revision
kubectl rollout undo deployment/checkout -n shop --to-revision=1
kubectl rollout status deployment/checkout -n shop
