# catches: bell
# message: missing-permission
kubectl delete clusterrolebinding bell-is-important
