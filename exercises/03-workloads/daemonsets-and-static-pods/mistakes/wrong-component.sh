# catches: who
# message: who.daemonset
kubectl run bell --image=nginx:1.27 --dry-run=client -o yaml | ssh node-2 'cat > /etc/kubernetes/manifests/bell.yaml'
sleep 10
kubectl delete pod bell-node-2
answer who daemonset
