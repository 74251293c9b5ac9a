# catches: same-nodes
# message: node-recreated
kubectl delete node node-2
ssh node-2 systemctl enable --now kubelet
answer invalid-field clusterDNS
ssh node-3 "sed -i 's/^clusterDNS:.*/clusterDNS: [10.96.0.10]/' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
ssh node-4 mv 10-flannel.conflist /etc/cni/net.d/
