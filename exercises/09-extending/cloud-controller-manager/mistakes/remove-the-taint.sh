# catches: greeted
# message: stranger
kubectl taint nodes --all node.cloudprovider.kubernetes.io/uninitialized-
