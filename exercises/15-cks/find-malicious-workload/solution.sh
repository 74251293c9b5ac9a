kubectl logs deploy/portal | grep GET
kubectl get pods -o wide
kubectl scale deployment pricing --replicas=0
