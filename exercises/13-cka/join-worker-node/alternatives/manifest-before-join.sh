kubectl run edge-proxy --image=nginx:1.27 --dry-run=client -o json | ssh node-1 "cat > /etc/kubernetes/manifests/pod.json"
ssh node-1 "$(ssh control-plane kubeadm token create --print-join-command)"
sleep 20
kubectl patch node node-1 -p '{"metadata":{"labels":{"rack":"r12"}}}'
