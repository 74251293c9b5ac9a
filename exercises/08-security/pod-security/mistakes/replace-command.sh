# catches: kitchen
# message: changed
kubectl patch deployment kitchen -p '{"spec":{"template":{"spec":{"containers":[{"name":"stove","command":["sleep","1d"]}]}}}}'
