# catches: mia
# message: permission-extra
answer who-reads bell
kubectl delete clusterrolebinding bell-is-important
kubectl create role hears --verb=get --resource=configmaps
kubectl create rolebinding bell-hears --role=hears --serviceaccount=default:bell
kubectl create role looks --verb=get,list,watch --resource=pods,pods/log
kubectl create rolebinding mia-looks --role=looks --user=mia
kubectl create role sees-plans --verb=get --resource=deployments.apps
kubectl create role scales --verb=get,update,patch --resource=deployments.apps/scale
kubectl create rolebinding otto-sees --role=sees-plans --user=otto
kubectl create rolebinding otto-scales --role=scales --user=otto
kubectl create role extra --verb=create --resource=deployments,pods/exec
kubectl create rolebinding extra --role=extra --user=mia
