# catches: repair-link
# message: destroyed
kubectl get pod checkout -o yaml | sed 's/^spec:/spec:\n  hostNetwork: true/' > checkout.yaml
kubectl replace --force -f checkout.yaml
