# catches: painter
# message: still-killed
kubectl set resources deployment painter --limits=memory=200Mi
sleep 20
