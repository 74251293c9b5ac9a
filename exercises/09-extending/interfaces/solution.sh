answer order csi-cri-cni
ssh node-1 mv /opt/cni/flannel /opt/cni/bin/
ssh node-2 "sed -i 's,dockershim.sock,containerd/containerd.sock,' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
kubectl label node node-3 disks=yes
sleep 10
kubectl apply -f scene/pods.yaml
