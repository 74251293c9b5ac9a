# catches: painter
# message: command-changed
kubectl patch deployment painter -p '{"spec":{"template":{"spec":{"containers":[{"name":"painter","command":["sleep","1d"]}]}}}}'
