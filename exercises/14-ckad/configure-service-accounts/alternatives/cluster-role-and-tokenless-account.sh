kubectl patch deployment config-sync -n platform -p '{"spec":{"template":{"spec":{"serviceAccountName":"app-runtime"}}}}'
kubectl create serviceaccount thumbnailer -n platform
kubectl patch serviceaccount thumbnailer -n platform -p '{"automountServiceAccountToken":false}'
kubectl set serviceaccount deployment thumbnailer thumbnailer -n platform
kubectl create serviceaccount pod-reaper -n platform
kubectl create clusterrole pod-reaper --verb=list,delete --resource=pods
kubectl create rolebinding pod-reaper -n platform --clusterrole=pod-reaper --serviceaccount=platform:pod-reaper
