# catches: grant
# message: permission-extra
kubectl delete clusterrolebinding temporary-debug-access
kubectl create role config-loader --verb=get,list --resource=configmaps
kubectl create rolebinding config-loader --role=config-loader --serviceaccount=default:config-loader
