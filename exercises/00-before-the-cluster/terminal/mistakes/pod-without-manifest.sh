# catches: write-manifest
# message: invalid-manifest
kubectl run dashboard --image=nginx:1.27
