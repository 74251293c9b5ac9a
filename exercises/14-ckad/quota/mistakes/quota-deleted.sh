# catches: hive
# message: destroyed
kubectl delete quota flowers -n meadow
