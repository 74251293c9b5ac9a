# catches: why
# message: too-much
kubectl logs -n station deploy/announcer | grep -v WARN > why.txt
