sed -i 's/"nginx:1.27"/&, resources: { requests: { cpu: 0.15, memory: 100Mi }, limits: { memory: 200Mi } }/' scene/web.yaml
kubectl apply -f scene/web.yaml
kubectl apply -f - <<YAML
apiVersion: v1
kind: LimitRange
metadata: { name: defaults, namespace: team-a }
spec:
  limits:
  - type: Container
    defaultRequest: { cpu: 0.05, memory: 50Mi }
    default: { memory: 100Mi }
YAML
kubectl rollout status deployment web -n team-a
