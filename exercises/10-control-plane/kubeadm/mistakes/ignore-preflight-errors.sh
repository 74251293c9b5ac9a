# catches: init
# message: forwarding-off
ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16 --ignore-preflight-errors=all | tail -n 3
ssh cp-1 cat /etc/kubernetes/admin.conf > .kube/config
kubectl apply -f add-ons/kube-flannel.yaml
