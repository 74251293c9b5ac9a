# catches: grant
# message: permission-extra
kubectl delete clusterrolebinding temporary-debug-access
kubectl create clusterrole config-loader --verb=get --resource=configmaps
kubectl create clusterrolebinding config-loader --clusterrole=config-loader --serviceaccount=default:config-loader
