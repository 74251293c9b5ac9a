# catches: tolerate-taint
# message: no-toleration
kubectl taint node node-3 dedicated=payments:NoSchedule
kubectl run payments-api --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-3"}}'
