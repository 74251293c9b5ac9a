# catches: overlay
# message: extra-rule
ssh node-2 iptables -I INPUT -p udp -j ACCEPT
