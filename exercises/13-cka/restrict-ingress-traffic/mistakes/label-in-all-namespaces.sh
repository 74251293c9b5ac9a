# catches: ledger
# message: other-namespace
kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ledger, namespace: payments }
spec:
  podSelector: { matchLabels: { app: ledger } }
  ingress:
  - from:
    - namespaceSelector: {}
      podSelector: { matchLabels: { role: billing } }
END
