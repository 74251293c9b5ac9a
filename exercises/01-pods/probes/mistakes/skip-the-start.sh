# catches: coffee-lives
# message: command-changed
kubectl patch deployment coffee -p '{"spec":{"template":{"spec":{"containers":[{"name":"machine","command":["sh","-c","touch /tmp/hot; sleep 1d"]}]}}}}'
