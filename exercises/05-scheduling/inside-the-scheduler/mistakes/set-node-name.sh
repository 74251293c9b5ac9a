# catches: ferry
# message: by-hand
kubectl patch deployment ferry -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
