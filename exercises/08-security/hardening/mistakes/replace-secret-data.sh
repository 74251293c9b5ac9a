# catches: encrypt-existing
# message: changed
kubectl delete secret db-credentials
kubectl create secret generic db-credentials --from-literal=password=0
