# catches: in-memory
# message: not-in-memory
kubectl patch deployment api -p '{"spec":{"template":{"spec":{"volumes":[{"name":"tokens","emptyDir":{}}],"containers":[{"name":"app","volumeMounts":[{"name":"tokens","mountPath":"/tokens"}]}]}}}}'
kubectl rollout status deployment/api
