# catches: shark
# message: no-shark
kubectl run shark --image=nginx:1.27
