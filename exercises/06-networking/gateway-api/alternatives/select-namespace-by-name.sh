kubectl patch gateway door -n hall --type=json -p '[{"op":"replace","path":"/spec/listeners/0/allowedRoutes/namespaces/selector/matchLabels","value":{"kubernetes.io/metadata.name":"bakery"}}]'
echo '{"apiVersion":"gateway.networking.k8s.io/v1","kind":"ReferenceGrant","metadata":{"name":"bakery","namespace":"bank"},"spec":{"from":[{"group":"gateway.networking.k8s.io","kind":"HTTPRoute","namespace":"bakery"}],"to":[{"group":"","kind":"Service"}]}}' | kubectl apply -f -
kubectl patch httproute stall -n bakery --type=json -p '[{"op":"add","path":"/spec/rules/1/backendRefs/-","value":{"name":"new-bread","port":80}},{"op":"add","path":"/spec/rules/-","value":{"matches":[{"headers":[{"name":"Taste","value":"new"}]}],"backendRefs":[{"name":"new-bread","port":80}]}}]'
sleep 5
