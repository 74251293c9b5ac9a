# catches: regulars
# message: header-not-routed
kubectl label namespace bakery stall=rented
kubectl patch httproute stall -n bakery --type=json -p '[{"op":"add","path":"/spec/rules/1/backendRefs/-","value":{"name":"new-bread","port":80}}]'
