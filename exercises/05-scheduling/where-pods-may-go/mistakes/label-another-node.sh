# catches: label-node
# message: still-waiting
kubectl label node node-1 disk=ssd
