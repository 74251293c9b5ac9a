# catches: cello
# message: no-readiness-probe
kubectl patch deployment cello --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
