kubectl apply -f add-ons/metrics-server.yaml
kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'
sleep 45
answer most-cpu forecaster
answer most-memory aggregator
kubectl logs -n billing invoicer --previous > invoicer.txt
answer failed-order A-7731
answer unschedulable recommender
