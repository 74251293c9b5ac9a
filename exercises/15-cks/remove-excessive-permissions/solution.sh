kubectl get clusterrolebindings -o wide | grep unauthenticated
kubectl delete clusterrolebinding temporary-debug-access
kubectl create role config-loader --verb=get --resource=configmaps
kubectl create rolebinding config-loader --role=config-loader --serviceaccount=default:config-loader
