# catches: guard
# message: no-toleration
kubectl taint node node-3 guards=only:NoSchedule
kubectl run guard --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-3"}}'
