# catches: memory
# message: wrong-pod
kubectl top pods -n analytics --sort-by=memory > top-memory.txt
