# catches: cpu-request
# message: no-request
kubectl apply -f add-ons/metrics-server.yaml
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
kubectl set resources deployment image-resizer --limits=memory=100Mi
