# catches: defaults
# message: wrong-defaults
kubectl set resources deployment web -n team-a --requests=cpu=150m,memory=100Mi --limits=memory=200Mi
kubectl apply -f - <<YAML
apiVersion: v1
kind: LimitRange
metadata: { name: defaults, namespace: team-a }
spec:
  limits:
  - type: Container
    defaultRequest: { cpu: 100m, memory: 50Mi }
    default: { memory: 100Mi }
YAML
kubectl rollout status deployment web -n team-a
