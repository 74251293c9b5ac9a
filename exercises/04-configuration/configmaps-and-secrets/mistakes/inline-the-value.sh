# catches: ready
# message: references-changed
kubectl create secret generic billing-db --from-literal=password=k9-Tr4ck2
kubectl create configmap billing-settings --from-literal=language=en
kubectl set env deployment/billing LANGUAGE=en
