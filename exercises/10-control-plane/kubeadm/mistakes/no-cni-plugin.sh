# catches: init
# message: not-ready
ssh cp-1 sysctl -w net.ipv4.ip_forward=1
ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16 | tail -n 3
