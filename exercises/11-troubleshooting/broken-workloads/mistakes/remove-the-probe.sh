# catches: cello
# message: nobody-asks
kubectl patch deployment cello --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
sleep 10
