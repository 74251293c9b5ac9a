# catches: twins
# message: which-twin
kubectl delete service twins -n village
kubectl expose statefulset twin -n village --name=twins --port=80
