# catches: static-pod
# message: not-from-a-file
kubectl run status-page-node-2 --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}'
