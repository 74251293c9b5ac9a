# catches: cpu-request
# message: too-large
kubectl set resources deployment reports --requests=cpu=4
