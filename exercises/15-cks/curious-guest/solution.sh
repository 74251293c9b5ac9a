kubectl logs deploy/reception | grep GET
kubectl get pods -o wide
kubectl scale deployment room-2 --replicas=0
