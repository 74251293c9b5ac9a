# catches: prompter
# message: permission-extra
kubectl delete clusterrolebinding open-rehearsal
kubectl create role prompter --verb=get,list --resource=configmaps
kubectl create rolebinding prompter --role=prompter --serviceaccount=default:prompter
