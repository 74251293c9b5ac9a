kubectl set resources deployment painter --limits=memory=300Mi
kubectl set resources deployment sculptor --requests=cpu=500m,memory=64Mi --limits=cpu=500m,memory=64Mi
answer first-to-go poet
