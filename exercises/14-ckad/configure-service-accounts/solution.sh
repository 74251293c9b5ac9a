kubectl set serviceaccount deployment config-sync app-runtime -n platform
kubectl patch deployment thumbnailer -n platform -p '{"spec":{"template":{"spec":{"automountServiceAccountToken":false}}}}'
kubectl create serviceaccount pod-reaper -n platform
kubectl create role pod-reaper -n platform --verb=list,delete --resource=pods
kubectl create rolebinding pod-reaper -n platform --role=pod-reaper --serviceaccount=platform:pod-reaper
kubectl rollout status deployment config-sync -n platform
kubectl rollout status deployment thumbnailer -n platform
