kubectl patch deployment coffee -p '{"spec":{"template":{"spec":{"containers":[{"name":"machine","livenessProbe":{"initialDelaySeconds":60}}]}}}}'
kubectl patch deployment cakes -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"tcpSocket":{"port":80}}}]}}}}'
sleep 90
answer which-one readinessProbe
