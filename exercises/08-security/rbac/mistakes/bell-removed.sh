# catches: bell
# says: deaf
kubectl delete clusterrolebinding bell-is-important
