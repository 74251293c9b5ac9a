# catches: initialize-nodes
# message: no-provider-id
kubectl taint nodes --all node.cloudprovider.kubernetes.io/uninitialized-
