# catches: scale-only
# message: permission-extra
kubectl create role scaler --verb=get,patch --resource=deployments,deployments/scale
kubectl create rolebinding otto --role=scaler --user=otto
