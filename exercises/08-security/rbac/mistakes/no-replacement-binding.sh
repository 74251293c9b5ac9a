# catches: bell
# message: permission-missing
kubectl delete clusterrolebinding bell-is-important
