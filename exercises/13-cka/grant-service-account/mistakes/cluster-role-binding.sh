# catches: least-privilege
# message: permission-extra
kubectl create serviceaccount deployer -n staging
kubectl create clusterrole releases --verb=get,list,create,patch --resource=deployments.apps
kubectl create clusterrolebinding deployer-releases --clusterrole=releases --serviceaccount=staging:deployer
