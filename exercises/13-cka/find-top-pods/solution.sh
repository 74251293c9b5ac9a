kubectl top pods -n analytics --sort-by=memory --no-headers | head -n 1 | cut -d ' ' -f 1 > top-memory.txt
kubectl top pods -n analytics --sort-by=cpu
kubectl scale deployment aggregator -n analytics --replicas=0
