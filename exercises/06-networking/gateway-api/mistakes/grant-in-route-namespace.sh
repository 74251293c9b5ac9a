# catches: pay
# message: pay-not-served
kubectl label namespace shop gateway-access=granted
kubectl apply -f - <<END
apiVersion: gateway.networking.k8s.io/v1
kind: ReferenceGrant
metadata: { name: shop-routes, namespace: shop }
spec:
  from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: shop }]
  to: [{ group: "", kind: Service, name: payments-api }]
END
