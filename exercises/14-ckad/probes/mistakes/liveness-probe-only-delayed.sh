# catches: customers
# message: restarted
sed -i 's|periodSeconds: 5|periodSeconds: 5\n          initialDelaySeconds: 60|' scene/oven.yaml
sed -i 's|initialDelaySeconds: 60|initialDelaySeconds: 35|; /^---/i\        readinessProbe:\n          httpGet: { path: /bread, port: 8080 }' scene/oven.yaml
kubectl apply -f scene/oven.yaml
kubectl rollout status deployment oven
