# catches: cakes-asked
# message: probe-fails
kubectl patch deployment cakes -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"path":"/","port":8080}}}]}}}}'
sleep 30
