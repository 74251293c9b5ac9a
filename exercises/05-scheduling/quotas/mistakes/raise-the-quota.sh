# catches: cheese
# message: square-grew
kubectl patch resourcequota square -p '{"spec":{"hard":{"requests.cpu":"4"}}}'
