kubectl set selector service shelf -n station app=shelf
kubectl patch deployment shelf -n station -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"port":80}}}]}}}}'
kubectl scale deployment coredns -n kube-system --replicas=2
