kubectl rollout undo deployment/checkout -n shop --to-revision=2
kubectl patch deployment checkout -n shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"25%","maxSurge":"25%"}}}}'
kubectl rollout status deployment/checkout -n shop
kubectl rollout history deployment/checkout -n shop > revisions.txt
