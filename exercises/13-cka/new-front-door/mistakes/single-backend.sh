# catches: ways
# message: shows-else
kubectl apply -f - <<END
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: front, namespace: hotel }
spec:
  gatewayClassName: generic
  listeners: [{ name: http, port: 80, protocol: HTTP }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: hotel, namespace: hotel }
spec:
  parentRefs: [{ name: front }]
  rules:
  - backendRefs: [{ name: lobby, port: 80 }]
END
