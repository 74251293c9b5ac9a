# catches: kinds
# says: other-kinds
kubectl get crd -o name > kinds.txt
