# catches: resolve-conflict
# message: value-overwritten
sed -i '/resourceVersion/d' scene/stale-copy.yaml
kubectl replace -f scene/stale-copy.yaml
