kubectl patch daemonset edge-proxy -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node-role.kubernetes.io/control-plane","operator":"Exists"}]}}}}'
kubectl rollout status daemonset edge-proxy
kubectl set image daemonset edge-proxy proxy=nginx:1.28
kubectl rollout status daemonset edge-proxy
kubectl run status-page --image=nginx:1.27 --dry-run=client -o yaml | ssh node-2 'cat > /etc/kubernetes/manifests/status-page.yaml'
sleep 10
kubectl delete pod status-page-node-2
answer recreated-by kubelet
