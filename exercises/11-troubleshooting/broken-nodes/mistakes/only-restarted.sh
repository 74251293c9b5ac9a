# catches: node-3
# message: still-not-ready
ssh node-2 systemctl restart kubelet
ssh node-3 systemctl restart kubelet
ssh node-4 systemctl restart kubelet containerd
