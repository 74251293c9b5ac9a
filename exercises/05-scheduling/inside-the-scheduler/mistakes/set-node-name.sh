# catches: scheduler-name
# message: by-hand
kubectl patch deployment orders-api -p '{"spec":{"template":{"spec":{"nodeName":"node-1"}}}}'
