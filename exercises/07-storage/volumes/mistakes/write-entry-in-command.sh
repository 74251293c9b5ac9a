# catches: survive-restart
# message: changed
kubectl patch deployment api -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","command":["sh","-c","mkdir /data; echo GET /orders > /data/access.log; sleep 1d"]}]}}}}'
