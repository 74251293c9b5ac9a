ssh control-plane kubeadm certs check-expiration
ssh control-plane kubeadm certs renew all
ssh control-plane 'mv /etc/kubernetes/manifests/*.yaml /tmp; sleep 20; mv /tmp/*.yaml /etc/kubernetes/manifests'
ssh control-plane cat /etc/kubernetes/admin.conf > ~/.kube/config
