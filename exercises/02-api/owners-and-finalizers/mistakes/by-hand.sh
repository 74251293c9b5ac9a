# catches: receipt
# message: not-tied
kubectl delete configmap sofa receipt
