ssh node-1 ip link set dev eth0 mtu 1500
ssh node-3 iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT
