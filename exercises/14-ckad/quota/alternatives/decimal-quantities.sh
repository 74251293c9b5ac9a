sed -i 's/"nginx:1.27"/&, resources: { requests: { cpu: 0.15, memory: 100Mi }, limits: { memory: 200Mi } }/' scene/bees.yaml
kubectl apply -f scene/bees.yaml
kubectl apply -f - <<YAML
apiVersion: v1
kind: LimitRange
metadata: { name: guests, namespace: meadow }
spec:
  limits:
  - type: Container
    defaultRequest: { cpu: 0.05, memory: 50Mi }
    default: { memory: 100Mi }
YAML
kubectl rollout status deployment hive -n meadow
