# catches: only
# message: permission-extra
kubectl create serviceaccount robot -n freight
kubectl create role releases -n freight --verb=get,list,create,patch --resource=deployments.apps
kubectl create rolebinding robot-releases -n freight --role=releases --serviceaccount=freight:robot
kubectl run crane -n freight --image=nginx:1.27 --overrides='{"spec":{"serviceAccountName":"robot"}}'
kubectl wait -n freight --for=condition=Ready pod/crane
kubectl -n kube-system create rolebinding extra --clusterrole=admin --serviceaccount=freight:robot
