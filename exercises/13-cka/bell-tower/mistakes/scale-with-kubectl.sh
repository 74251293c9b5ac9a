# catches: release
# message: not-by-values
helm install bells scene/bells -n tower --create-namespace
kubectl scale deployment bells -n tower --replicas=2
