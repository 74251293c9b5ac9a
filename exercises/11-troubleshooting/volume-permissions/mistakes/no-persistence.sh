# catches: queue
# message: changed
kubectl patch deployment queue -p '{"spec":{"template":{"spec":{"containers":[{"name":"redis","args":["--appendonly","no"]}]}}}}'
