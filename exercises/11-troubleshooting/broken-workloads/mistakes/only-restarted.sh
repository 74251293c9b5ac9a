# catches: harp
# message: silent
kubectl rollout restart deployment
sleep 20
