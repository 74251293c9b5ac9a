# catches: shelf
# message: empty-shelf
kubectl set selector service shelf -n station app=shelf
kubectl rollout restart deployment shelf -n station
sleep 20
