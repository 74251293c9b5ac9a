kubectl delete service shelf -n station
kubectl expose deployment shelf -n station --port=80
kubectl patch deployment shelf -n station -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":null,"tcpSocket":{"port":80}}}]}}}}'
kubectl scale deployment coredns -n kube-system --replicas=1
