# catches: host-network
# message: no-response
kubectl run edge-proxy --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}'
