# catches: ready
# message: wrong-node-selector
kubectl apply -f scene/faults.yaml
sleep 10
ssh control-plane mv /etc/kubernetes/kube-controller-manager.yaml /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
sed -i 's/hostname: node-2/hostname: node-1/' scene/checkout.yaml
kubectl apply -f scene/checkout.yaml
