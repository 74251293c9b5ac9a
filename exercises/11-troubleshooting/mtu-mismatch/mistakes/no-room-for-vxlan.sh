# catches: orders
# message: export-hangs
ssh node-1 ip link set eth0 mtu 1450
