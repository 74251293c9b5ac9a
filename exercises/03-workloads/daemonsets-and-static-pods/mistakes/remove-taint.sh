# catches: all-nodes
# message: taint-changed
kubectl taint node node-3 node-role.kubernetes.io/control-plane-
