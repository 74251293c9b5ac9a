# catches: guard
# message: permission-extra
kubectl create serviceaccount guard -n library
kubectl create role guard -n library --verb=list,create,delete --resource=pods
kubectl create rolebinding guard -n library --role=guard --serviceaccount=library:guard
