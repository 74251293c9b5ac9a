# catches: bell
# message: deaf
kubectl delete clusterrolebinding bell-is-important
