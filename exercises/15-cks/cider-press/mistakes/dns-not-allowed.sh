# catches: press
# message: no-name
kubectl apply -n orchard -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed }
spec: { podSelector: {}, policyTypes: [Ingress, Egress] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: cellar }
spec:
  podSelector: { matchLabels: { app: cellar } }
  ingress: [{ from: [{ podSelector: { matchLabels: { app: press } } }] }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: press }
spec:
  podSelector: { matchLabels: { app: press } }
  policyTypes: [Egress]
  egress: [{ to: [{ podSelector: { matchLabels: { app: cellar } } }] }]
END
