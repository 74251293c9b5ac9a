# catches: keep-policies
# message: policies-changed
kubectl apply -f - <<YAML
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: own, namespace: shop }
spec:
  podSelector: { matchLabels: { app: api } }
  ingress:
  - from: [{ podSelector: { matchLabels: { app: frontend } } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: extra, namespace: shop }
spec:
  podSelector: { matchLabels: { app: inventory } }
  ingress:
  - from: [{ podSelector: { matchLabels: { app: api } } }]
YAML
