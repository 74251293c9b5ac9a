ssh node-1 "$(ssh control-plane kubeadm token create --print-join-command)"
kubectl run edge-proxy --image=nginx:1.27 --dry-run=client -o yaml | ssh node-1 "cat > /etc/kubernetes/manifests/edge-proxy.yaml"
sleep 20
kubectl label node node-1 rack=r12
