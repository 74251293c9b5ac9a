# catches: api
# message: changed
kubectl label pod debug app=other --overwrite
