# catches: first
# message: first.kube-scheduler
kubectl apply -f scene/faults.yaml
sleep 10
kubectl apply -f scene/checkout.yaml
answer first kube-scheduler
