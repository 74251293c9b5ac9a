# catches: node-3
# message: no-dns
ssh node-3 "sed -i '/^clusterDNS/d' /var/lib/kubelet/config.yaml; systemctl restart kubelet"
