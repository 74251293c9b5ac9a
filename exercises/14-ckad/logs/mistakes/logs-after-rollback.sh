# catches: why
# message: not-why
kubectl rollout undo deployment announcer -n station
sleep 5
kubectl logs -n station deploy/announcer > why.txt
