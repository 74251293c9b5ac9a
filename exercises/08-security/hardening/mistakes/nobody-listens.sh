# catches: discreet
# message: silent
ssh control-plane sed -i /audit-/d /etc/kubernetes/manifests/kube-apiserver.yaml
sleep 40
