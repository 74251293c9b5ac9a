# catches: overlay
# message: firewall-open
ssh node-2 iptables -D INPUT -j DROP
