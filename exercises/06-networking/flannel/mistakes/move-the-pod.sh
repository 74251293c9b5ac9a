# catches: repair-node-3
# message: destroyed
kubectl delete pod checkout
kubectl run checkout --image=nginx:1.27 -l name=checkout --overrides='{"spec":{"nodeName":"node-1"}}'
