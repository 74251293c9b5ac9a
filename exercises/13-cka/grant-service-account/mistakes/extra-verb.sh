# catches: least-privilege
# message: permission-extra
kubectl create serviceaccount deployer -n staging
kubectl create role releases -n staging --verb=get,list,create,patch,update --resource=deployments.apps
kubectl create rolebinding deployer-releases -n staging --role=releases --serviceaccount=staging:deployer
kubectl run ci-runner -n staging --image=nginx:1.27 --overrides='{"spec":{"serviceAccountName":"deployer"}}'
kubectl wait -n staging --for=condition=Ready pod/ci-runner
