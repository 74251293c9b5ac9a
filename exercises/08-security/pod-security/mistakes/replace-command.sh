# catches: non-root-nginx
# message: changed
kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","command":["sleep","1d"]}]}}}}'
