# catches: secret
# message: not-in-memory
kubectl patch deployment hut -p '{"spec":{"template":{"spec":{"volumes":[{"name":"recipe","emptyDir":{}}],"containers":[{"name":"keeper","volumeMounts":[{"name":"recipe","mountPath":"/recipe"}]}]}}}}'
kubectl rollout status deployment/hut
