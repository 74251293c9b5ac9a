# catches: pricing
# message: not-rolled-out
kubectl rollout restart deployment
