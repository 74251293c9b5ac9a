kubectl apply -f add-ons/metrics-server.yaml
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
sleep 45
answer loud inventor
answer heavy collector
kubectl logs -n cellar boiler --previous > boiler.txt
answer key under the blue pot
answer homeless grand-piano
