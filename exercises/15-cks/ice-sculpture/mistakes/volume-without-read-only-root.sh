# catches: frozen
# message: soft
kubectl patch deployment swan -p '{"spec":{"template":{"spec":{"volumes":[{"name":"notes","emptyDir":{}}],"containers":[{"name":"main","volumeMounts":[{"name":"notes","mountPath":"/notes"}]}]}}}}'
