# catches: scale-up
# message: not-scaled
kubectl apply -f add-ons/metrics-server.yaml
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl set resources deployment image-resizer --requests=cpu=50m
kubectl patch hpa image-resizer --type=merge -p '{"spec":{"maxReplicas":1}}'
