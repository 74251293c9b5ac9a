# catches: components
# message: not-scheduled
ssh control-plane kubeadm certs renew all
ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
ssh control-plane 'crictl stop $(crictl ps -q --name kube-controller-manager)'
