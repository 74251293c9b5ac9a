# catches: bell
# message: not-there
kubectl run bell --image=nginx:1.27 --dry-run=client -o yaml | ssh node-1 'cat > /etc/kubernetes/manifests/bell.yaml'
