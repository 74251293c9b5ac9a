# catches: anti-affinity
# message: no-preference
kubectl patch deployment frontend --type=json -p '[{"op":"remove","path":"/spec/template/spec/affinity"}]'
