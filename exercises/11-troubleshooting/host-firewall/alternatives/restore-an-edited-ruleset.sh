ssh node-2 'iptables-save -t filter > rules'
ssh node-2 "sed -i 's/^-A INPUT -j DROP/-A INPUT -s 172.18.0.0\/16 -p udp --dport 8472 -j ACCEPT\n-A INPUT -p tcp --dport 10250 -j ACCEPT\n&/' rules"
ssh node-2 iptables-restore rules
