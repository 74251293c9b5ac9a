# catches: ways
# message: any-host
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
  - matches: [{ path: { value: /rooms } }]
    backendRefs: [{ name: rooms, port: 80 }]
  - matches: [{ path: { type: Exact, value: /kitchen } }]
    backendRefs: [{ name: kitchen, port: 8080 }]
  - backendRefs: [{ name: lobby, port: 80 }]
END
kubectl delete ingress hotel -n hotel
