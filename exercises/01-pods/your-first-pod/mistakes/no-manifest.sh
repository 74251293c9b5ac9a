# catches: by-manifest
# message: not-applied
kubectl run frontend --image=nginx
