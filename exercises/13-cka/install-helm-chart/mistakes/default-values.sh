# catches: release
# message: wrong-replicas
helm install storefront scene/storefront -n shop --create-namespace --wait
