# catches: sculptor
# message: no-guarantee
kubectl set resources deployment sculptor --requests=cpu=500m --limits=cpu=500m
sleep 20
