# catches: running
# message: evicted-left
ssh node-2 'rm /var/log/exporter/debug.log; systemctl restart kubelet'
