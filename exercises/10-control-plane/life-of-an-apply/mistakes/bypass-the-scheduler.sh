# catches: ready
# message: node-name-set
kubectl apply -f scene/faults.yaml
sleep 10
ssh control-plane mv /etc/kubernetes/kube-controller-manager.yaml /etc/kubernetes/manifests/
ssh node-2 systemctl start kubelet
kubectl apply -f scene/checkout.yaml
kubectl patch deployment checkout -p '{"spec":{"template":{"spec":{"nodeName":"node-2"}}}}'
