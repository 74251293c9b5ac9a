kubectl rollout undo deployment/checkout -n shop
kubectl patch deployment checkout -n shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":0,"maxSurge":1}}}}'
kubectl rollout status deployment/checkout -n shop
kubectl rollout history deployment/checkout -n shop > revisions.txt
