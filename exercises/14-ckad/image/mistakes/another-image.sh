# catches: running
# message: wrong-image
kubectl run ferry --image=busybox:1.36 -- sleep 1d
