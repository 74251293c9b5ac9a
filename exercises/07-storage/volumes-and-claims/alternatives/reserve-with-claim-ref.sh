kubectl delete pvc beans
kubectl patch pv corner --type=json -p '[{"op":"replace","path":"/spec/claimRef","value":{"namespace":"default","name":"newcomer"}}]'
claim() { echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"'$1'"},"spec":{"storageClassName":"","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"'$2'"}}}}' | kubectl apply -f -; }
claim beans 4Gi
claim newcomer 1Gi
answer sign $(ssh node-1 cat /srv/corner/sign)
kubectl get pv rose-bed -o yaml | sed 's/Policy: Delete/Policy: Retain/' | kubectl replace -f -
kubectl delete pvc roses
