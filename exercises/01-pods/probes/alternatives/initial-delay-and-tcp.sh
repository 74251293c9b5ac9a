kubectl patch deployment search -p '{"spec":{"template":{"spec":{"containers":[{"name":"indexer","livenessProbe":{"initialDelaySeconds":60}}]}}}}'
kubectl patch deployment catalog -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"tcpSocket":{"port":80}}}]}}}}'
sleep 90
answer which-probe readinessProbe
