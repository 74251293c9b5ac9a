kubectl patch deployment ferry --type=json -p '[{"op":"remove","path":"/spec/template/spec/schedulerName"}]'
kubectl get deployment tanker -o yaml | sed 's/40Gi/40Mi/' | kubectl replace -f -
kubectl patch deployment yacht --type=json -p '[{"op":"replace","path":"/spec/template/spec/affinity/podAntiAffinity","value":{"preferredDuringSchedulingIgnoredDuringExecution":[{"weight":50,"podAffinityTerm":{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchExpressions":[{"key":"ship","operator":"In","values":["yacht"]}]}}}]}}]'
sleep 20
kubectl patch pod seaplane --type=json -p '[{"op":"remove","path":"/spec/schedulingGates"}]'
sleep 5
answer seaplane $(kubectl get pod seaplane -o jsonpath='{.spec.nodeName}')
