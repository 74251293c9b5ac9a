# catches: memory-limit
# message: wrong-unit
kubectl set resources deployment thumbnailer --limits=memory=400m
