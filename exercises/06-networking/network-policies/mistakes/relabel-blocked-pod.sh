# catches: api
# message: changed
kubectl label pod parrot app=other --overwrite
