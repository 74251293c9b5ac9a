# catches: read-only
# message: writable-root
kubectl patch deployment event-recorder -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":{}}],"containers":[{"name":"main","volumeMounts":[{"name":"data","mountPath":"/data"}]}]}}}}'
