# catches: cart
# message: shows-else
kubectl rollout restart deployment cart
