# catches: memory
# message: not-that-one
kubectl top pods -n kitchen --sort-by=memory > hungry.txt
