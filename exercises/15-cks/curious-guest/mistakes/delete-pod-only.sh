# catches: out
# message: still-here
kubectl delete pod -l app=room-2 --now
