# catches: memory-limit
# message: command-changed
kubectl patch deployment thumbnailer -p '{"spec":{"template":{"spec":{"containers":[{"name":"thumbnailer","command":["sleep","1d"]}]}}}}'
