# catches: api-egress
# message: does-not-reach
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
    ports:
    - port: 5432
  - to:
    - namespaceSelector: {}
    ports:
    - { port: 53, protocol: UDP }
  - to:
    - ipBlock: { cidr: 10.96.0.1/32 }
END
