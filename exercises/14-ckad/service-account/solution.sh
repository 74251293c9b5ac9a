kubectl set serviceaccount deployment catalogue reader -n library
kubectl patch deployment cleaner -n library -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl create serviceaccount guard -n library
kubectl create role guard -n library --verb=list,delete --resource=pods
kubectl create rolebinding guard -n library --role=guard --serviceaccount=library:guard
kubectl rollout status deployment catalogue -n library
kubectl rollout status deployment cleaner -n library
