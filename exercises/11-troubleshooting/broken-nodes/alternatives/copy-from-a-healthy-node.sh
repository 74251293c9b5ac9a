ssh node-2 systemctl enable kubelet
poweroff node-2
sleep 5
poweron node-2
answer invalid-field KubeletConfiguration.clusterDNS
ssh node-1 cat /var/lib/kubelet/config.yaml | ssh node-3 'cat > /var/lib/kubelet/config.yaml'
ssh node-1 cat /etc/cni/net.d/10-flannel.conflist | ssh node-4 'cat > /etc/cni/net.d/10-flannel.conflist'
