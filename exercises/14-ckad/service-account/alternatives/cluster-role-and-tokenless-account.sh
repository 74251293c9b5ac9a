kubectl patch deployment catalogue -n library -p '{"spec":{"template":{"spec":{"serviceAccountName":"reader"}}}}'
kubectl create serviceaccount cleaner -n library
kubectl patch serviceaccount cleaner -n library -p '{"automountServiceAccountToken":false}'
kubectl set serviceaccount deployment cleaner cleaner -n library
kubectl create serviceaccount guard -n library
kubectl create clusterrole guard --verb=list,delete --resource=pods
kubectl create rolebinding guard -n library --clusterrole=guard --serviceaccount=library:guard
