# catches: cake
# message: too-sweet
kubectl patch job cake -p '{"spec":{"template":{"spec":{"containers":[{"name":"oven","env":[{"name":"SUGAR","value":"200"}]}]}}}}'
