kubectl top pods -n analytics
kubectl get pods -n analytics -l app=indexer -o name > top-memory.txt
kubectl patch deployment aggregator -n analytics -p '{"spec":{"replicas":0}}'
