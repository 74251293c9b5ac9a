ssh node-2 systemctl enable --now containerd
kubectl uncordon node-2
