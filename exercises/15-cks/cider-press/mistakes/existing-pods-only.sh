# catches: closed
# message: new-pod-open
kubectl apply -n orchard -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: default-deny }
spec: { podSelector: { matchExpressions: [{ key: app, operator: Exists }] }, policyTypes: [Ingress, Egress] }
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
