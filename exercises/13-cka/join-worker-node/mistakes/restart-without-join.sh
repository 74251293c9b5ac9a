# catches: join
# message: not-ready
ssh node-1 systemctl restart kubelet
