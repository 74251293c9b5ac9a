# catches: metrics-server
# message: no-metrics
kubectl apply -f add-ons/metrics-server.yaml
