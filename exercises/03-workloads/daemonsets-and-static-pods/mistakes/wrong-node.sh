# catches: static-pod
# message: not-there
kubectl run status-page --image=nginx:1.27 --dry-run=client -o yaml | ssh node-1 'cat > /etc/kubernetes/manifests/status-page.yaml'
