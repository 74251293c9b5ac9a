# catches: bell
# message: not-from-a-file
kubectl run bell-node-2 --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-2"}}'
