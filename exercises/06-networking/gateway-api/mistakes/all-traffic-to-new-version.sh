# catches: equal-split
# message: uneven-split
kubectl label namespace shop gateway-access=granted
kubectl patch httproute storefront -n shop --type=json -p '[{"op": "replace", "path": "/spec/rules/1/backendRefs/0/name", "value": "web-v2"}]'
