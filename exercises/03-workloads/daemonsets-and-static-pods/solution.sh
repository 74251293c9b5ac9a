kubectl patch daemonset watchman -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node-role.kubernetes.io/control-plane","operator":"Exists"}]}}}}'
kubectl rollout status daemonset watchman
kubectl set image daemonset watchman lamp=nginx:1.28
kubectl rollout status daemonset watchman
kubectl run bell --image=nginx:1.27 --dry-run=client -o yaml | ssh node-2 'cat > /etc/kubernetes/manifests/bell.yaml'
sleep 10
kubectl delete pod bell-node-2
answer who kubelet
