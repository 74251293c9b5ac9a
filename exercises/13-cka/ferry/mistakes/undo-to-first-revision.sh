# catches: back
# message: too-far-back
kubectl rollout undo deployment/ferry -n bay --to-revision=1
kubectl rollout status deployment/ferry -n bay
