# catches: resolve-conflict
# message: entry-missing
kubectl replace -f scene/stale-copy.yaml
