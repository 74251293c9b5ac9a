# catches: painter
# message: no-limit
kubectl set resources deployment painter --limits=memory=0
sleep 20
