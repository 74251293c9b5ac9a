# catches: paintings
# message: too-bright
kubectl patch deployment paintings --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
