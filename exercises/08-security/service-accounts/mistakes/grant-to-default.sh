# catches: revoke-default
# message: permission-extra
kubectl delete rolebinding default-edit
kubectl create role pod-lister --verb=list --resource=pods
kubectl create rolebinding pod-monitor --role=pod-lister --serviceaccount=default:default
