# catches: memory-limit
# message: still-killed
kubectl set resources deployment thumbnailer --limits=memory=200Mi
