answer who-reads system:serviceaccount:default:bell
kubectl delete clusterrolebinding bell-is-important
kubectl create clusterrole config-reader --verb=get --resource=configmaps
kubectl create rolebinding bell --clusterrole=config-reader --serviceaccount=default:bell
kubectl create rolebinding viewers --clusterrole=view --user=mia --user=otto
kubectl create clusterrole scaler --verb=patch --resource=deployments/scale
kubectl create rolebinding otto --clusterrole=scaler --user=otto
