# catches: class
# message: destroyed
kubectl delete storageclass local-path
