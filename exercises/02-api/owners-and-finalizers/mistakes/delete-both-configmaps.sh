# catches: receipt
# message: no-owner
kubectl delete configmap sofa receipt
