# catches: memory
# message: no-answer
ssh control-plane systemctl restart kubelet containerd
