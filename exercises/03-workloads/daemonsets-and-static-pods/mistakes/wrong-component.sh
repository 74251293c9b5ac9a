# catches: recreated-by
# message: recreated-by.daemonset
kubectl run status-page --image=nginx:1.27 --dry-run=client -o yaml | ssh node-2 'cat > /etc/kubernetes/manifests/status-page.yaml'
sleep 10
kubectl delete pod status-page-node-2
answer recreated-by daemonset
