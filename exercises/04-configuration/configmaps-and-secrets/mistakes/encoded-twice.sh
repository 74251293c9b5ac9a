# catches: password
# message: wrong-password
kubectl create secret generic till --from-literal=password=$(echo -n swordfish | base64)
