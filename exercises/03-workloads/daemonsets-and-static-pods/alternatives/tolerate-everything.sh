kubectl patch daemonset watchman -p '{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}],"containers":[{"name":"lamp","image":"nginx:1.28"}]}}}}'
kubectl rollout status daemonset watchman
kubectl run bell --image=nginx:1.27 --dry-run=client -o json | ssh node-2 'cat > /etc/kubernetes/manifests/static.json'
sleep 10
kubectl delete pod bell-node-2
answer who the kubelet on node-2
