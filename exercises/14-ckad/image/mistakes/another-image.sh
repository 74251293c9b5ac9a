# catches: running
# message: does-not-match
kubectl run ferry --image=busybox:1.36 -- sleep 1d
