# catches: strangers
# message: permission-extra
kubectl patch clusterrolebinding open-rehearsal --type=json -p '[{"op":"remove","path":"/subjects/0"}]'
