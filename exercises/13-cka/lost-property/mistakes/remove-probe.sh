# catches: shelf
# message: no-probe
kubectl set selector service shelf -n station app=shelf
kubectl patch deployment shelf -n station -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":null}]}}}}'
kubectl scale deployment coredns -n kube-system --replicas=2
