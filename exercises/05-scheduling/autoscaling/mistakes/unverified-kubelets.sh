# catches: measured
# message: no-metrics
kubectl apply -f add-ons/metrics-server.yaml
kubectl set resources deployment lemonade --requests=cpu=50m
