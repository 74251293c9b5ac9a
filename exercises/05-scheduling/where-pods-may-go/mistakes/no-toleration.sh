# catches: guard
# message: guard-elsewhere
kubectl taint node node-3 guards=only:NoSchedule
kubectl run guard --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-3"}}}'
