kubectl patch service penguins -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
kubectl set selector service giraffes app=giraffes
kubectl delete endpointslice giraffes-written-down
kubectl label pod keeper role=keeper --overwrite
kubectl patch networkpolicy vet --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"}]}}]'
