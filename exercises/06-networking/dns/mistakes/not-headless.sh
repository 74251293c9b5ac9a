# catches: pod-records
# message: pod-name-fails
kubectl delete service cache-headless -n shop
kubectl expose statefulset cache -n shop --name=cache-headless --port=80
