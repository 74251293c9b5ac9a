# catches: survive-restart
# message: host-path
kubectl patch deployment api -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","hostPath":{"path":"/srv/data","type":"DirectoryOrCreate"}}],"containers":[{"name":"app","volumeMounts":[{"name":"data","mountPath":"/data"}]}]}}}}'
kubectl rollout status deployment/api
