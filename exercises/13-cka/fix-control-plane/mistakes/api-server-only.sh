# catches: scheduling
# message: not-scheduled
ssh control-plane "sed -i 's/2397/2379/' /etc/kubernetes/manifests/kube-apiserver.yaml"
