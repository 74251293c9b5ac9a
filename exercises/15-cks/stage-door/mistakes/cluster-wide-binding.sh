# catches: prompter
# message: permission-extra
kubectl delete clusterrolebinding open-rehearsal
kubectl create clusterrole prompter --verb=get --resource=configmaps
kubectl create clusterrolebinding prompter --clusterrole=prompter --serviceaccount=default:prompter
