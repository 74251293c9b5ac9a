# catches: let-in
# message: route-not-served
kubectl apply -f - <<END
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: stall, namespace: hall }
spec:
  parentRefs: [{ name: door }]
  hostnames: [bakery.market.example]
  rules:
    - backendRefs: [{ name: bread, namespace: bakery, port: 80 }]
END
