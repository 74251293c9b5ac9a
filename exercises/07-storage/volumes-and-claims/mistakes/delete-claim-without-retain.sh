# catches: retain-volume
# message: destroyed
kubectl delete pvc reports
