# catches: roses
# message: destroyed
kubectl delete pvc roses
