# catches: half
# message: unequal-weights
kubectl label namespace bakery stall=rented
kubectl patch httproute stall -n bakery --type=json -p '[{"op":"replace","path":"/spec/rules/1/backendRefs","value":[{"name":"bread","port":80,"weight":55},{"name":"new-bread","port":80,"weight":45}]}]'
