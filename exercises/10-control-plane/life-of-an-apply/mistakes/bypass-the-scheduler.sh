# catches: curtain
# message: by-hand
kubectl apply -f scene/cleaners.yaml
sleep 10
ssh control-plane mv /etc/kubernetes/kube-controller-manager.yaml /etc/kubernetes/manifests/
ssh node-2 systemctl start kubelet
kubectl apply -f scene/play.yaml
kubectl patch deployment play -p '{"spec":{"template":{"spec":{"nodeName":"node-2"}}}}'
