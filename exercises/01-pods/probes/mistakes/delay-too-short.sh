# catches: coffee-lives
# message: still-killed
kubectl patch deployment coffee -p '{"spec":{"template":{"spec":{"containers":[{"name":"machine","livenessProbe":{"initialDelaySeconds":10}}]}}}}'
sleep 60
