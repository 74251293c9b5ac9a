# catches: helpers
# message: hpa-changed
kubectl apply -f add-ons/metrics-server.yaml
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl set resources deployment lemonade --requests=cpu=50m
kubectl patch hpa lemonade -p '{"spec":{"minReplicas":3}}'
