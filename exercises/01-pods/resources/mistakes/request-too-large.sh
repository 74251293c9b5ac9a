# catches: guaranteed
# message: not-scheduled
kubectl set resources deployment checkout --requests=cpu=2,memory=64Mi --limits=cpu=2,memory=64Mi
