sed -i 's|path: /bread|path: /fire|; /^---/i\        readinessProbe:\n          httpGet: { path: /bread, port: 8080 }\n          periodSeconds: 5' scene/oven.yaml
kubectl apply -f scene/oven.yaml
kubectl rollout status deployment oven
sleep 5
