# catches: preempt
# message: requests-changed
kubectl set resources deployment payments --requests=cpu=10m
