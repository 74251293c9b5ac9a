# catches: sculptor
# message: not-scheduled
kubectl set resources deployment sculptor --requests=cpu=2,memory=64Mi --limits=cpu=2,memory=64Mi
sleep 20
