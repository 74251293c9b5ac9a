# catches: api-server
# message: not-ready
ssh control-plane systemctl restart kubelet containerd
