kubectl top pods -n kitchen --sort-by=memory --no-headers | head -n 1 | cut -d ' ' -f 1 > hungry.txt
kubectl top pods -n kitchen --sort-by=cpu
kubectl scale deployment mixer -n kitchen --replicas=0
