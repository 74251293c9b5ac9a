# catches: node-2
# message: not-enabled
ssh node-2 systemctl start kubelet
