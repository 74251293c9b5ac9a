# catches: old
# message: changed
kubectl delete secret safe
kubectl create secret generic safe --from-literal=combination=0
