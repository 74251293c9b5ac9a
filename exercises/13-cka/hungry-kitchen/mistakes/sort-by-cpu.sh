# catches: memory
# message: not-that-one
kubectl top pods -n kitchen --sort-by=cpu --no-headers | head -n 1 | cut -d ' ' -f 1 > hungry.txt
