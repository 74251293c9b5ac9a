kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: vault, namespace: museum }
spec:
  podSelector: { matchLabels: { room: vault } }
  ingress:
  - from:
    - podSelector: { matchLabels: { role: guard } }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: shop, namespace: museum }
spec:
  podSelector: { matchLabels: { room: shop } }
  ingress:
  - ports: [{ port: 80 }]
  - from: [{ podSelector: {} }]
    ports: [{ port: 8080 }]
END
