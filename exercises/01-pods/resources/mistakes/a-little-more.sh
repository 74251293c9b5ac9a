# catches: painter
# message: paint-spilled
kubectl set resources deployment painter --limits=memory=200Mi
sleep 20
