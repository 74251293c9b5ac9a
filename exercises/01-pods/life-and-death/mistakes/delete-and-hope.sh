# catches: clock-goes
# message: clock-stands
kubectl delete pod -l app=clock
sleep 60
