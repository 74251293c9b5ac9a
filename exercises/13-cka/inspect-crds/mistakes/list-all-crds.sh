# catches: list
# message: wrong-list
kubectl get crd -o name > crds.txt
