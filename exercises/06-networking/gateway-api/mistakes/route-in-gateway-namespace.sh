# catches: attach-route
# message: route-not-served
kubectl apply -f - <<END
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: storefront, namespace: infra }
spec:
  parentRefs: [{ name: public }]
  hostnames: [shop.apps.example]
  rules:
    - backendRefs: [{ name: web-v1, namespace: shop, port: 80 }]
END
