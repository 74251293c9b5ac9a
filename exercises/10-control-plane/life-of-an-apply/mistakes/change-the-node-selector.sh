# catches: curtain
# message: other-stage
kubectl apply -f scene/cleaners.yaml
sleep 10
ssh control-plane mv /etc/kubernetes/kube-controller-manager.yaml /etc/kubernetes/kube-scheduler.yaml /etc/kubernetes/manifests/
sed -i 's/hostname: node-2/hostname: node-1/' scene/play.yaml
kubectl apply -f scene/play.yaml
