kubectl set env deployment/postman -n town TO=baker.village
kubectl patch deployment crier -n village -p '{"spec":{"template":{"spec":{"dnsPolicy":"ClusterFirst"}}}}'
sed -i 's/serviceName: twin$/serviceName: twins/' scene/village.yaml
kubectl replace --force -f scene/village.yaml
answer questions 5
