# catches: language
# message: no-language
kubectl create secret generic billing-db --from-literal=password=k9-Tr4ck2
kubectl create configmap billing-settings --from-literal=LANGUAGE=en
