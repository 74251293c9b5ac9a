# catches: giraffes
# message: every-other
kubectl set selector service giraffes app=giraffes
