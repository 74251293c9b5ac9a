# catches: chooses-node
# message: chooses-node.kubelet
answer chooses-node kubelet
