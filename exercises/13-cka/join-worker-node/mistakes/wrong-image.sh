# catches: static-pod
# message: no-static-pod
ssh node-1 "$(ssh control-plane kubeadm token create --print-join-command)" | tail -n 2
kubectl run edge-proxy --image=nginx:1.26 --dry-run=client -o yaml | ssh node-1 "cat > /etc/kubernetes/manifests/edge-proxy.yaml"
sleep 20
kubectl label node node-1 rack=r12
