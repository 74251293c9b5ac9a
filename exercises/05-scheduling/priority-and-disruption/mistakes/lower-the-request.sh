# catches: tower
# message: requests-changed
kubectl set resources deployment tower --requests=cpu=10m
