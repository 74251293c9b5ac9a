kubectl logs -n station deploy/announcer | grep ERROR > why.txt
kubectl rollout undo deployment announcer -n station
kubectl top pods -n station --sort-by=memory --no-headers | head -1 | awk '{print $1}' > heavy.txt
