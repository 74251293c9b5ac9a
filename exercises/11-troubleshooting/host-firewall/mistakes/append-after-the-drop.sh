# catches: overlay
# message: no-overlay
ssh node-2 iptables -A INPUT -p udp --dport 8472 -j ACCEPT
