# catches: harp
# message: silent
kubectl rollout restart deployment
