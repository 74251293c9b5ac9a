# catches: top-pod
# message: wrong-pod
kubectl top pods -n orders > top-pod.txt
