# catches: roses
# message: destroyed
kubectl delete pvc roses
sleep 20
