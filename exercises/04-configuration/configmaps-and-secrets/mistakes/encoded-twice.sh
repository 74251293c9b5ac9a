# catches: password
# message: wrong-password
kubectl create secret generic billing-db --from-literal=password=$(echo -n k9-Tr4ck2 | base64)
