# catches: giraffes
# says: every-other
kubectl set selector service giraffes app=giraffes
sleep 3
