# catches: first
# message: first.kube-scheduler
kubectl apply -f scene/cleaners.yaml
sleep 10
kubectl apply -f scene/play.yaml
answer first kube-scheduler
