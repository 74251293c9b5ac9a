# catches: measured
# message: nobody-measures
kubectl apply -f add-ons/metrics-server.yaml
sleep 45
