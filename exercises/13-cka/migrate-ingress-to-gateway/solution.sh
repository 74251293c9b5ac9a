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
  hostnames: [store.example.com]
  rules:
  - matches: [{ path: { value: /products } }]
    backendRefs: [{ name: products, port: 80 }]
  - matches: [{ path: { type: Exact, value: /cart } }]
    backendRefs: [{ name: cart, port: 8080 }]
  - backendRefs: [{ name: web, port: 80 }]
END
kubectl delete ingress store -n store
