kubectl create serviceaccount deployer -n staging
kubectl create clusterrole releases --verb=get,list,create,patch --resource=deployments.apps
kubectl create rolebinding deployer-releases -n staging --clusterrole=releases --serviceaccount=staging:deployer
kubectl run ci-runner -n staging --image=nginx:1.27 --overrides='{"spec":{"serviceAccountName":"deployer"}}'
kubectl wait -n staging --for=condition=Ready pod/ci-runner
