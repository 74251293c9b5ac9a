kubectl create serviceaccount robot -n freight
kubectl create clusterrole releases --verb=get,list,create,patch --resource=deployments.apps
kubectl create rolebinding robot-releases -n freight --clusterrole=releases --serviceaccount=freight:robot
kubectl run crane -n freight --image=nginx:1.27 --overrides='{"spec":{"serviceAccountName":"robot"}}'
kubectl wait -n freight --for=condition=Ready pod/crane
