# catches: source-address
# message: node-not-responding
kubectl patch service booking -p '{"spec":{"externalTrafficPolicy":"Local"}}'
