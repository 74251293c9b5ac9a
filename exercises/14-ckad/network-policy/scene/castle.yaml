apiVersion: v1
kind: Namespace
metadata: { name: castle }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: nobody, namespace: castle }
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: kitchen, namespace: castle }
spec:
  podSelector: { matchLabels: { room: kitchen } }
  policyTypes: [Ingress]
  ingress:
  - from: [{ podSelector: { matchLabels: { apron: "yes" } } }]
    ports: [{ port: 80 }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: treasury, namespace: castle }
spec:
  podSelector: { matchLabels: { gold: inside } }
  policyTypes: [Ingress]
  ingress:
  - from: [{ podSelector: { matchLabels: { room: kitchen } } }]
    ports: [{ port: 80 }]
