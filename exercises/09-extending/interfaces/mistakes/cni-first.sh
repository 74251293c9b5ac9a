# catches: order
# message: wrong-order
answer order cni cri csi
