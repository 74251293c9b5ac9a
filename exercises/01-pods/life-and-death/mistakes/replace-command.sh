# catches: set-variable
# message: command-changed
kubectl patch deployment mailer -p '{"spec":{"template":{"spec":{"containers":[{"name":"mailer","command":["sleep","1d"]}]}}}}'
