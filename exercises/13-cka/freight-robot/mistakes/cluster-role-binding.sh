# catches: only
# message: permission-extra
kubectl create serviceaccount robot -n freight
kubectl create clusterrole releases --verb=get,list,create,patch --resource=deployments.apps
kubectl create clusterrolebinding robot-releases --clusterrole=releases --serviceaccount=freight:robot
