# catches: penguins
# message: shows-else
kubectl rollout restart deployment penguins
