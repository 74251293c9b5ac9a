# catches: shark
# message: invalid-manifest
kubectl run shark --image=nginx:1.27
