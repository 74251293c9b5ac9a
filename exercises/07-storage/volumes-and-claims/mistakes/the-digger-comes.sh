# catches: roses
# message: dug-over
kubectl delete pvc roses
sleep 20
