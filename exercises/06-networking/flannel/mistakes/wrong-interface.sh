# catches: repair-node-4
# message: does-not-reach
MAC=$(ssh node-4 ip link show eth0 | awk '/ether/ {print $2}')
kubectl annotate node node-4 flannel.alpha.coreos.com/backend-data="{\"VNI\":1,\"VtepMAC\":\"$MAC\"}" --overwrite
