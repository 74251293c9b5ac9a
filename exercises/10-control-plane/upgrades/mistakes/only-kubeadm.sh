# catches: server
# message: old-server
sh scene/packages.sh control-plane 1.36.3 kubeadm
