# catches: strangers
# message: may
kubectl patch clusterrolebinding open-rehearsal --type=json -p '[{"op":"remove","path":"/subjects/0"}]'
