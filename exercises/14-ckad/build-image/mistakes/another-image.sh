# catches: run
# message: wrong-image
kubectl run status-page --image=busybox:1.36 -- sleep 1d
