# catches: api-egress
# message: metadata-reachable
kubectl apply -f add-ons/kube-network-policies.yaml
kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: api-out }
spec:
  podSelector: { matchLabels: { app: api } }
  policyTypes: [Egress]
  egress:
  - to:
    - podSelector: { matchLabels: { app: db } }
  - to:
    - ipBlock: { cidr: 0.0.0.0/0 }
END
