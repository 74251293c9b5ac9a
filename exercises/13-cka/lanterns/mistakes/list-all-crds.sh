# catches: kinds
# message: other-kinds
kubectl get crd -o name > kinds.txt
