# catches: always-three
# message: paused
kubectl rollout undo deployment/ferry -n bay
kubectl rollout status deployment/ferry -n bay
kubectl rollout pause deployment/ferry -n bay
