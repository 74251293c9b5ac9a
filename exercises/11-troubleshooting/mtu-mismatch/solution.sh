ssh node-1 ip link set eth0 mtu 1500
ssh node-3 ip link set flannel.1 mtu 1450
