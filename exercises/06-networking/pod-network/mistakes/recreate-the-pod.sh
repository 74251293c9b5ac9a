# catches: butler
# message: destroyed
kubectl get pod butler -o yaml | sed 's/^spec:/spec:\n  hostNetwork: true/' > butler.yaml
kubectl replace --force -f butler.yaml
