answer who-reads system:serviceaccount:default:notifier
kubectl delete clusterrolebinding notifier-admin
kubectl create clusterrole config-reader --verb=get --resource=configmaps
kubectl create rolebinding notifier --clusterrole=config-reader --serviceaccount=default:notifier
kubectl create rolebinding viewers --clusterrole=view --user=mia --user=otto
kubectl create clusterrole scaler --verb=patch --resource=deployments/scale
kubectl create rolebinding otto --clusterrole=scaler --user=otto
