# catches: order
# message: other-way-round
answer order cni cri csi
