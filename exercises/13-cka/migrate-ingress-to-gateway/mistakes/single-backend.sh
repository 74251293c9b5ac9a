# catches: route
# message: shows-else
kubectl apply -f - <<END
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: { name: public, namespace: store }
spec:
  gatewayClassName: generic
  listeners: [{ name: http, port: 80, protocol: HTTP }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: store, namespace: store }
spec:
  parentRefs: [{ name: public }]
  rules:
  - backendRefs: [{ name: web, port: 80 }]
END
