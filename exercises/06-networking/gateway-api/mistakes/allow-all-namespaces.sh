# catches: let-in
# message: other-route-accepted
kubectl patch gateway door -n hall --type=json -p '[{"op": "replace", "path": "/spec/listeners/0/allowedRoutes", "value": {"namespaces": {"from": "All"}}}]'
