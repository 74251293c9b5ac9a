# catches: measured
# message: no-metrics
kubectl apply -f add-ons/metrics-server.yaml
