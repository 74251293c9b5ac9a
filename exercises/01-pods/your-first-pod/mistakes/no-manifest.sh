# catches: by-manifest
# message: not-applied
kubectl run hello-too --image=nginx
sleep 10
