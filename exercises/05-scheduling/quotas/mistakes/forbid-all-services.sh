# catches: no-load-balancers
# message: service-refused
kubectl patch resourcequota compute -p '{"spec":{"hard":{"services":"0"}}}'
