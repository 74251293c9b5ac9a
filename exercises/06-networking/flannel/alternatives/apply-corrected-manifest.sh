answer outer-address $(kubectl get pod catalog -o jsonpath='{.status.hostIP}')
answer mtu 1450 bytes
MAC=$(ssh node-4 ip link show flannel.1 | awk '/ether/ {print $2}')
sed "s/172.18.0.50/172.18.0.5/; s/ae:10:00:00:00:99/$MAC/" scene/node-annotations.yaml | kubectl apply -f -
