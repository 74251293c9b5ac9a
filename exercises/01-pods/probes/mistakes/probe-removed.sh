# catches: slow-start
# message: probe-gone
kubectl patch deployment search --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
