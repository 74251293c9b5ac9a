# catches: memory-limit
# message: no-limit
kubectl set resources deployment thumbnailer --limits=memory=0
