world: { nodes: 3 }
scene:
  apply: [scene/edge-proxy.yaml]
  onNodes:
    node-2: systemctl stop kubelet
    node-3: rm /etc/cni/net.d/10-flannel.conflist
