# catches: min-available
# message: paused
kubectl rollout undo deployment/checkout -n shop
kubectl rollout status deployment/checkout -n shop
kubectl rollout pause deployment/checkout -n shop
