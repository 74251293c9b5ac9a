# catches: clock-goes
# message: variable-missing
kubectl delete pod -l app=clock
sleep 60
