# catches: closed
# message: dns-for-all
kubectl apply -n orchard -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: default-deny }
spec: { podSelector: {}, policyTypes: [Ingress, Egress], egress: [{ ports: [{ port: 53, protocol: UDP }] }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: cellar }
spec:
  podSelector: { matchLabels: { app: cellar } }
  ingress:
  - from: [{ podSelector: { matchLabels: { app: press } } }]
    ports: [{ port: 80 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: press }
spec:
  podSelector: { matchLabels: { app: press } }
  policyTypes: [Egress]
  egress:
  - to: [{ podSelector: { matchLabels: { app: cellar } } }]
    ports: [{ port: 80 }]
  - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
    ports: [{ port: 53, protocol: UDP }]
END
