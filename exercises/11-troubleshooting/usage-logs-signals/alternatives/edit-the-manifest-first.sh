sed 's/^\( *\)- --metric-resolution.*/&\n\1- --kubelet-insecure-tls/' add-ons/metrics-server.yaml | kubectl apply -f -
sleep 60
answer most-cpu pod/forecaster
answer most-memory analytics/aggregator
kubectl logs pod/invoicer -n billing -p --timestamps | tee invoicer.txt
answer failed-order order A-7731
answer unschedulable pod/recommender
