# catches: order
# message: too-new
sh scene/packages.sh node-1 1.36.3 kubelet
ssh node-1 systemctl restart kubelet
sleep 5
sh scene/packages.sh control-plane 1.36.3 kubeadm
ssh control-plane kubeadm upgrade apply v1.36.3 --yes | tail -n 3
