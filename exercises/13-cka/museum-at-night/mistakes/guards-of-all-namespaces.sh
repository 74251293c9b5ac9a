# catches: vault
# message: other-namespace
kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: vault, namespace: museum }
spec:
  podSelector: { matchLabels: { room: vault } }
  ingress:
  - from:
    - namespaceSelector: {}
      podSelector: { matchLabels: { role: guard } }
END
