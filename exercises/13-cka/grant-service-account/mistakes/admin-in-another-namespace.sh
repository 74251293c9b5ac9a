# catches: least-privilege
# message: permission-extra
kubectl create serviceaccount deployer -n staging
kubectl create role releases -n staging --verb=get,list,create,patch --resource=deployments.apps
kubectl create rolebinding deployer-releases -n staging --role=releases --serviceaccount=staging:deployer
kubectl run ci-runner -n staging --image=nginx:1.27 --overrides='{"spec":{"serviceAccountName":"deployer"}}'
kubectl wait -n staging --for=condition=Ready pod/ci-runner
kubectl -n kube-system create rolebinding extra --clusterrole=admin --serviceaccount=staging:deployer
