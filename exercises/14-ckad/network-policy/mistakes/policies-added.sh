# catches: rules
# message: other-rules
kubectl apply -f - <<YAML
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: own, namespace: castle }
spec:
  podSelector: { matchLabels: { app: kitchen } }
  ingress:
  - from: [{ podSelector: { matchLabels: { person: cook } } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: gold, namespace: castle }
spec:
  podSelector: { matchLabels: { app: chest } }
  ingress:
  - from: [{ podSelector: { matchLabels: { app: kitchen } } }]
YAML
