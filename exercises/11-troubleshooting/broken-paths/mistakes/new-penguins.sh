# catches: penguins
# says: shows-else
kubectl rollout restart deployment penguins
sleep 10
