kubectl patch daemonset edge-proxy -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}],"containers":[{"name":"proxy","image":"nginx:1.28"}]}}}}'
kubectl rollout status daemonset edge-proxy
kubectl run status-page --image=nginx:1.27 --dry-run=client -o json | ssh node-2 'cat > /etc/kubernetes/manifests/static.json'
sleep 10
kubectl delete pod status-page-node-2
answer recreated-by the kubelet on node-2
