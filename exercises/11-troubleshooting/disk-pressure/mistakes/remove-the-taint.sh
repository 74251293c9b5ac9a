# catches: pressure
# message: still-under-pressure
kubectl taint node node-2 node.kubernetes.io/disk-pressure-
