kubectl set resources deployment thumbnailer --limits=memory=300Mi
kubectl set resources deployment checkout --requests=cpu=500m,memory=64Mi --limits=cpu=500m,memory=64Mi
answer evicted-first docs
