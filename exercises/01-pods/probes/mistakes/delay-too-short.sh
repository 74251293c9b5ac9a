# catches: slow-start
# message: still-killed
kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"indexer","livenessProbe":{"initialDelaySeconds":10}}]}}}}'
