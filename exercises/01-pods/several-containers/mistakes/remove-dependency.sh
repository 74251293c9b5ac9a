# catches: kiosk
# message: command-changed
kubectl patch deployment kiosk -p '{"spec":{"template":{"spec":{"containers":[{"name":"window","command":["sleep","1d"]}]}}}}'
