# catches: press
# message: other-port
kubectl apply -n orchard -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: default-deny }
spec: { podSelector: {}, policyTypes: [Ingress, Egress] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: cellar }
spec:
  podSelector: { matchLabels: { app: cellar } }
  ingress:
  - from: [{ podSelector: { matchLabels: { app: press } } }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: press }
spec:
  podSelector: { matchLabels: { app: press } }
  policyTypes: [Egress]
  egress:
  - to: [{ podSelector: { matchLabels: { app: cellar } } }]
  - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } } }]
    ports: [{ port: 53, protocol: UDP }]
END
