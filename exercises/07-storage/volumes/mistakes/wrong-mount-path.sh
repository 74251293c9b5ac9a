# catches: survive-restart
# message: data-lost
kubectl patch deployment api -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":{}}],"containers":[{"name":"app","volumeMounts":[{"name":"data","mountPath":"/logs"}]}]}}}}'
kubectl rollout status deployment/api
