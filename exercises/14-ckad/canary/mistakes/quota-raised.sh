# catches: share
# message: changed
kubectl patch quota square -p '{"spec":{"hard":{"pods":"20"}}}'
