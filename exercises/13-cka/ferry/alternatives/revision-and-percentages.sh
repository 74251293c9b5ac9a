kubectl rollout undo deployment/ferry -n bay --to-revision=2
kubectl patch deployment ferry -n bay -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"25%","maxSurge":"25%"}}}}'
kubectl rollout status deployment/ferry -n bay
kubectl rollout history deployment/ferry -n bay > revisions.txt
