kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ledger, namespace: payments }
spec:
  podSelector: { matchLabels: { app: ledger } }
  ingress:
  - from:
    - podSelector: { matchLabels: { role: billing } }
      namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: payments } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: checkout, namespace: payments }
spec:
  podSelector: { matchLabels: { app: checkout } }
  ingress:
  - ports: [{ port: 80 }]
  - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: payments } } }]
    ports: [{ port: 8080 }]
END
