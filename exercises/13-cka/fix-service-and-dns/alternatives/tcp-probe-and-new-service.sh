kubectl delete service catalog -n retail
kubectl expose deployment catalog -n retail --port=80
kubectl patch deployment catalog -n retail -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":null,"tcpSocket":{"port":80}}}]}}}}'
kubectl scale deployment coredns -n kube-system --replicas=1
