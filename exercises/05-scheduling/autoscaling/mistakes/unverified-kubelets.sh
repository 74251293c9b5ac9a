# catches: metrics-server
# message: no-metrics
kubectl apply -f add-ons/metrics-server.yaml
kubectl set resources deployment image-resizer --requests=cpu=50m
