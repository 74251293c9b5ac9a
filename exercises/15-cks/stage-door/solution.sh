kubectl get clusterrolebindings -o wide | grep unauthenticated
kubectl delete clusterrolebinding open-rehearsal
kubectl create role prompter --verb=get --resource=configmaps
kubectl create rolebinding prompter --role=prompter --serviceaccount=default:prompter
