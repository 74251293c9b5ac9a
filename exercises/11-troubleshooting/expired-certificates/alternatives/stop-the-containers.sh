ssh control-plane kubeadm certs renew all
ssh control-plane 'crictl stop $(crictl ps -q --name kube-scheduler) $(crictl ps -q --name kube-controller-manager)'
ssh control-plane cat /etc/kubernetes/super-admin.conf > ~/.kube/config
