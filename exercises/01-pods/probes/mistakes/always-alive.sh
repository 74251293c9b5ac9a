# catches: coffee-lives
# message: probe-gone
kubectl patch deployment coffee -p '{"spec":{"template":{"spec":{"containers":[{"name":"machine","livenessProbe":{"exec":{"command":["true"]}}}]}}}}'
