# catches: out
# says: still-here
kubectl delete pod -l app=room-2 --now
