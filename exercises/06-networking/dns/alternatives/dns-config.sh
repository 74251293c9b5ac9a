kubectl set env deployment/postman -n town TO=baker.village.svc.cluster.local
kubectl patch deployment crier -n village -p '{"spec":{"template":{"spec":{"dnsPolicy":"None","dnsConfig":{"nameservers":["10.96.0.10"],"searches":["village.svc.cluster.local"]}}}}}'
kubectl delete statefulset twin -n village
sleep 5
sed 's/serviceName: twin$/serviceName: twins/' scene/village.yaml | kubectl apply -f -
answer questions five
