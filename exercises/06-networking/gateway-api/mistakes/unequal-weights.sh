# catches: equal-split
# message: unequal-weights
kubectl label namespace shop gateway-access=granted
kubectl patch httproute storefront -n shop --type=json -p '[{"op":"replace","path":"/spec/rules/1/backendRefs","value":[{"name":"web-v1","port":80,"weight":55},{"name":"web-v2","port":80,"weight":45}]}]'
