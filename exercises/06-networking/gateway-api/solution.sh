kubectl label namespace bakery stall=rented
kubectl apply -f - <<END
apiVersion: gateway.networking.k8s.io/v1
kind: ReferenceGrant
metadata: { name: stalls, namespace: bank }
spec:
  from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: bakery }]
  to: [{ group: "", kind: Service, name: till }]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: stall, namespace: bakery }
spec:
  parentRefs: [{ name: door, namespace: hall }]
  hostnames: [bakery.market.example]
  rules:
    - matches: [{ path: { value: /pay } }]
      backendRefs: [{ name: till, namespace: bank, port: 80 }]
    - matches: [{ headers: [{ name: Taste, value: new }] }]
      backendRefs: [{ name: new-bread, port: 80 }]
    - backendRefs: [{ name: bread, port: 80, weight: 1 }, { name: new-bread, port: 80, weight: 1 }]
END
