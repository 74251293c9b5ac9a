# catches: readiness-probe
# message: probe-fails
kubectl patch deployment catalog -p '{"spec":{"template":{"spec":{"containers":[{"name":"web","readinessProbe":{"httpGet":{"path":"/","port":8080}}}]}}}}'
