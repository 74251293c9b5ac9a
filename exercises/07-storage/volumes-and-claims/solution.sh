kubectl get pvc beans -o yaml | sed 's/ReadWriteMany/ReadWriteOnce/' > beans.yaml
kubectl replace --force -f beans.yaml
kubectl patch pv corner --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"newcomer"},"spec":{"storageClassName":"","volumeName":"corner","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | kubectl apply -f -
kubectl run look --image=busybox --restart=Never --overrides='{"spec":{"containers":[{"name":"look","image":"busybox","command":["cat","/plot/sign"],"volumeMounts":[{"name":"plot","mountPath":"/plot"}]}],"volumes":[{"name":"plot","persistentVolumeClaim":{"claimName":"newcomer"}}]}}'
sleep 10
kubectl logs look
answer sign leeks
kubectl patch pv rose-bed -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
kubectl delete pvc roses
