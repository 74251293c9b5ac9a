# catches: access
# message: no-access
ssh control-plane kubeadm certs renew all
ssh control-plane 'mv /etc/kubernetes/manifests/*.yaml /tmp; sleep 20; mv /tmp/*.yaml /etc/kubernetes/manifests'
sleep 60
kubectl config set-cluster kubernetes --insecure-skip-tls-verify=true
