# catches: repair-node-4
# message: changed
kubectl set selector service payments name=catalog
