helm install storefront scene/storefront -n shop --create-namespace --set replicaCount=2,workers=12 --wait
helm template preview scene/storefront --set replicaCount=5 > preview.yaml
