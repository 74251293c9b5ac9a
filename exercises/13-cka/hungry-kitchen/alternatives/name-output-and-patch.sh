kubectl top pods -n kitchen
kubectl get pods -n kitchen -l app=fridge -o name > hungry.txt
kubectl patch deployment mixer -n kitchen -p '{"spec":{"replicas":0}}'
