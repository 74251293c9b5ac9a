# catches: host-network
# message: not-host-network
kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2","hostNetwork":true}}'
