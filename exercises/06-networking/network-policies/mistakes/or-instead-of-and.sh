# catches: api
# message: peer-too-broad
kubectl apply -f add-ons/kube-network-policies.yaml
kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: api }
spec:
  podSelector: { matchLabels: { app: api } }
  ingress:
  - from:
    - podSelector: { matchLabels: { app: web } }
    - podSelector: { matchLabels: { app: prometheus } }
    - namespaceSelector: { matchLabels: { team: monitoring } }
END
