kubectl patch service cart -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
kubectl set selector service search app=search
kubectl delete endpointslice search-manual
kubectl label pod checkout role=checkout --overwrite
kubectl patch networkpolicy invoicer --type=json -p '[{"op":"add","path":"/spec/egress/-","value":{"ports":[{"port":53,"protocol":"UDP"}]}}]'
