# catches: order
# message: order.cni-cri-csi
answer order cni-cri-csi
