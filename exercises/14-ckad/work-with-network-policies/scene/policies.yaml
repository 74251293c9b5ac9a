apiVersion: v1
kind: Namespace
metadata: { name: shop }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: default-deny, namespace: shop }
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: api, namespace: shop }
spec:
  podSelector: { matchLabels: { tier: backend } }
  policyTypes: [Ingress]
  ingress:
  - from: [{ podSelector: { matchLabels: { api-access: "yes" } } }]
    ports: [{ port: 80 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: inventory, namespace: shop }
spec:
  podSelector: { matchLabels: { zone: internal } }
  policyTypes: [Ingress]
  ingress:
  - from: [{ podSelector: { matchLabels: { tier: backend } } }]
    ports: [{ port: 80 }]
