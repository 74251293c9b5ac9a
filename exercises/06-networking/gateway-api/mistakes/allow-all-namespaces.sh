# catches: attach-route
# message: other-route-accepted
kubectl patch gateway public -n infra --type=json -p '[{"op": "replace", "path": "/spec/listeners/0/allowedRoutes", "value": {"namespaces": {"from": "All"}}}]'
