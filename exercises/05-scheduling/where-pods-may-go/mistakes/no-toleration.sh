# catches: tolerate-taint
# message: not-on-node
kubectl taint node node-3 dedicated=payments:NoSchedule
kubectl run payments-api --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"kubernetes.io/hostname":"node-3"}}}'
