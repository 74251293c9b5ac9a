# catches: create-account
# message: permission-extra
kubectl create serviceaccount pod-reaper -n platform
kubectl create role pod-reaper -n platform --verb=list,create,delete --resource=pods
kubectl create rolebinding pod-reaper -n platform --role=pod-reaper --serviceaccount=platform:pod-reaper
