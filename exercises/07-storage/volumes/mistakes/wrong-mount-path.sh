# catches: guests
# message: data-lost
kubectl patch deployment hut -p '{"spec":{"template":{"spec":{"volumes":[{"name":"book","emptyDir":{}}],"containers":[{"name":"keeper","volumeMounts":[{"name":"book","mountPath":"/books"}]}]}}}}'
kubectl rollout status deployment/hut
