kubectl patch clusterrolebinding open-rehearsal --type=json -p '[{"op":"remove","path":"/subjects"}]'
kubectl create clusterrole configmap-getter --verb=get --resource=configmaps
kubectl create rolebinding prompter --clusterrole=configmap-getter --serviceaccount=default:prompter
