# catches: scale-down
# message: not-scaled-down
kubectl delete pod -l app=pricing --now
