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
  - to: [{ namespaceSelector: {}, podSelector: { matchLabels: { k8s-app: kube-dns } } }]
    ports: [{ port: 53, protocol: UDP }]
END
