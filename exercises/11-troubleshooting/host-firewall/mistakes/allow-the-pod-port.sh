# catches: overlay
# message: no-overlay
ssh node-2 iptables -I INPUT -p tcp --dport 8080 -j ACCEPT
