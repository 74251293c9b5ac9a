kubectl delete pvc uploads
kubectl patch pv pv-archive --type=json -p '[{"op":"replace","path":"/spec/claimRef","value":{"namespace":"default","name":"archive"}}]'
claim() { echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"'$1'"},"spec":{"storageClassName":"","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"'$2'"}}}}' | kubectl apply -f -; }
claim uploads 4Gi
claim archive 1Gi
answer read-file $(ssh node-1 cat /srv/pv-archive/owner)
kubectl get pv pv-reports -o yaml | sed 's/Policy: Delete/Policy: Retain/' | kubectl replace -f -
kubectl delete pvc reports
