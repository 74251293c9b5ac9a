# catches: components
# message: no-pods
ssh control-plane kubeadm certs renew all
ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
ssh control-plane systemctl restart kubelet
