kubectl get pvc uploads -o yaml | sed 's/ReadWriteMany/ReadWriteOnce/' > uploads.yaml
kubectl replace --force -f uploads.yaml
kubectl patch pv pv-archive --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"archive"},"spec":{"storageClassName":"","volumeName":"pv-archive","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | kubectl apply -f -
kubectl run reader --image=busybox --restart=Never --overrides='{"spec":{"containers":[{"name":"reader","image":"busybox","command":["cat","/data/owner"],"volumeMounts":[{"name":"data","mountPath":"/data"}]}],"volumes":[{"name":"data","persistentVolumeClaim":{"claimName":"archive"}}]}}'
sleep 10
kubectl logs reader
answer read-file finance
kubectl patch pv pv-reports -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
kubectl delete pvc reports
