# catches: default
# message: permission-extra
kubectl delete rolebinding now-it-works
kubectl create role counts --verb=list --resource=pods
kubectl create rolebinding counter --role=counts --serviceaccount=default:default
