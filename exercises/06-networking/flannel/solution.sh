answer outer-address 172.18.0.4
answer mtu 1450
kubectl annotate node node-3 flannel.alpha.coreos.com/public-ip=172.18.0.5 --overwrite
MAC=$(ssh node-4 ip link show flannel.1 | awk '/ether/ {print $2}')
kubectl annotate node node-4 flannel.alpha.coreos.com/backend-data="{\"VNI\":1,\"VtepMAC\":\"$MAC\"}" --overwrite
