# catches: readiness
# message: restarted
sed -i 's|periodSeconds: 5|periodSeconds: 5\n          initialDelaySeconds: 60|' scene/catalog.yaml
sed -i 's|initialDelaySeconds: 60|initialDelaySeconds: 35|; /^---/i\        readinessProbe:\n          httpGet: { path: /ready, port: 8080 }' scene/catalog.yaml
kubectl apply -f scene/catalog.yaml
kubectl rollout status deployment catalog
