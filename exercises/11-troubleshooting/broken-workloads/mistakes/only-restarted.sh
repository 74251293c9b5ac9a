# catches: harp
# says: silent
kubectl rollout restart deployment
sleep 20
