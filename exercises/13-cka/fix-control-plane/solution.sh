ssh control-plane "sed -i 's/2397/2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
ssh control-plane mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/
