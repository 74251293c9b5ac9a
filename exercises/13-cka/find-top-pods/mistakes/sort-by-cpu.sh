# catches: memory
# message: wrong-pod
kubectl top pods -n analytics --sort-by=cpu --no-headers | head -n 1 | cut -d ' ' -f 1 > top-memory.txt
