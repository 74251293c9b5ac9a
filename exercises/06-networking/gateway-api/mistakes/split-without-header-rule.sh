# catches: header-rule
# message: header-not-routed
kubectl label namespace shop gateway-access=granted
kubectl patch httproute storefront -n shop --type=json -p '[{"op":"add","path":"/spec/rules/1/backendRefs/-","value":{"name":"web-v2","port":80}}]'
