# catches: guests
# message: host-path
kubectl patch deployment hut -p '{"spec":{"template":{"spec":{"volumes":[{"name":"book","hostPath":{"path":"/srv/book","type":"DirectoryOrCreate"}}],"containers":[{"name":"keeper","volumeMounts":[{"name":"book","mountPath":"/book"}]}]}}}}'
kubectl rollout status deployment/hut
