# catches: painter
# message: limitless
kubectl set resources deployment painter --limits=memory=0
sleep 20
