# catches: init-container
# message: command-changed
kubectl patch deployment storefront -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","command":["sleep","1d"]}]}}}}'
