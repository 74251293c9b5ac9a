# catches: order
# says: other-way-round
answer order cni cri csi
