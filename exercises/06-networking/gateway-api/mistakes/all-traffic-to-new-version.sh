# catches: half
# message: uneven-split
kubectl label namespace bakery stall=rented
kubectl patch httproute stall -n bakery --type=json -p '[{"op": "replace", "path": "/spec/rules/1/backendRefs/0/name", "value": "new-bread"}]'
