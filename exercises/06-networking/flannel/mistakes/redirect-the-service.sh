# catches: dora
# message: changed
kubectl set selector service dora name=ben
