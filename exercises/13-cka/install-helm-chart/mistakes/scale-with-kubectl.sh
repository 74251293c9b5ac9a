# catches: release
# message: not-by-values
helm install storefront scene/storefront -n shop --create-namespace
kubectl scale deployment storefront -n shop --replicas=2
