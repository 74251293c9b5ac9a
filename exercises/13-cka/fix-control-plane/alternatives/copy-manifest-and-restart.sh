ssh control-plane "sed -i 's/2397/2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
ssh control-plane cp /root/kube-scheduler.yaml /etc/kubernetes/manifests/scheduler.yaml
ssh control-plane systemctl restart kubelet
