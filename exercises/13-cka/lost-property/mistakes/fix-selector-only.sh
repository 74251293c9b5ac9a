# catches: shelf
# message: no-backend
kubectl set selector service shelf -n station app=shelf
kubectl rollout restart deployment shelf -n station
