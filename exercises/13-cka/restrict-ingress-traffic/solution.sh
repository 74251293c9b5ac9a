kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ledger, namespace: payments }
spec:
  podSelector: { matchLabels: { app: ledger } }
  ingress:
  - from:
    - podSelector: { matchLabels: { role: billing } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: checkout, namespace: payments }
spec:
  podSelector: { matchLabels: { app: checkout } }
  ingress:
  - ports: [{ port: 80 }]
  - from: [{ podSelector: {} }]
    ports: [{ port: 8080 }]
END
