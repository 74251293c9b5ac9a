# catches: orders
# message: full-size-lost
ssh node-1 iptables -t mangle -A FORWARD -p tcp --syn -j TCPMSS --set-mss 1200
