# catches: guests
# message: other-portion
kubectl set resources deployment hive -n meadow --requests=cpu=150m,memory=100Mi --limits=memory=200Mi
kubectl apply -f - <<YAML
apiVersion: v1
kind: LimitRange
metadata: { name: guests, namespace: meadow }
spec:
  limits:
  - type: Container
    defaultRequest: { cpu: 100m, memory: 50Mi }
    default: { memory: 100Mi }
YAML
kubectl rollout status deployment hive -n meadow
