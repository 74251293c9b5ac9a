ssh node-2 iptables -I INPUT -p udp --dport 8472 -j ACCEPT
ssh node-2 iptables -I INPUT -p tcp --dport 10250 -j ACCEPT
