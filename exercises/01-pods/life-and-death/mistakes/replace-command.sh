# catches: clock-goes
# message: command-changed
kubectl patch deployment clock -p '{"spec":{"template":{"spec":{"containers":[{"name":"clock","command":["sleep","1d"]}]}}}}'
