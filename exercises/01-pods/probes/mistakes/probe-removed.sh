# catches: coffee-lives
# message: probe-gone
kubectl patch deployment coffee --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/livenessProbe"}]'
sleep 60
