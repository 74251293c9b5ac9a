# catches: renew
# message: missing
ssh control-plane 'rm /etc/kubernetes/pki/apiserver-kubelet-client.crt'
ssh control-plane kubeadm certs renew all
