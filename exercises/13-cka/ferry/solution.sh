kubectl rollout undo deployment/ferry -n bay
kubectl patch deployment ferry -n bay -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":0,"maxSurge":1}}}}'
kubectl rollout status deployment/ferry -n bay
kubectl rollout history deployment/ferry -n bay > revisions.txt
