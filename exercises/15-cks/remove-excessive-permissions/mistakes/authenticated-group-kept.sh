# catches: revoke
# message: permission-extra
kubectl patch clusterrolebinding temporary-debug-access --type=json -p '[{"op":"remove","path":"/subjects/0"}]'
