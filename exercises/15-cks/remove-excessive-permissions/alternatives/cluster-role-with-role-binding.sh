kubectl patch clusterrolebinding temporary-debug-access --type=json -p '[{"op":"remove","path":"/subjects"}]'
kubectl create clusterrole configmap-getter --verb=get --resource=configmaps
kubectl create rolebinding config-loader --clusterrole=configmap-getter --serviceaccount=default:config-loader
