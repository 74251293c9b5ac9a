# catches: static-pod
# message: no-static-pod
ssh node-1 "$(ssh control-plane kubeadm token create --print-join-command)" | tail -n 2
sleep 10
kubectl run edge-proxy-node-1 --image=nginx:1.27
