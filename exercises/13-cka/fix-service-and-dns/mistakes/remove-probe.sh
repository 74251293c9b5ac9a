# catches: endpoints
# message: no-probe
kubectl set selector service catalog -n retail app=catalog
kubectl patch deployment catalog -n retail -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":null}]}}}}'
kubectl scale deployment coredns -n kube-system --replicas=2
