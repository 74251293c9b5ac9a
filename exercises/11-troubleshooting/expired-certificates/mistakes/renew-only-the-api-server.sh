# catches: renew
# message: still-expired
ssh control-plane kubeadm certs renew apiserver
ssh control-plane kubeadm certs renew admin.conf
ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
