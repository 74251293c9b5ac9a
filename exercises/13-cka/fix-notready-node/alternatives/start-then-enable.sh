ssh node-2 systemctl start containerd
ssh node-2 systemctl enable containerd
kubectl patch node node-2 -p '{"spec":{"unschedulable":false}}'
