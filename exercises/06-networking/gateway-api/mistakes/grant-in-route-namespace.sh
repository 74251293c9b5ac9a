# catches: pay
# message: pay-not-served
kubectl label namespace bakery stall=rented
kubectl apply -f - <<END
apiVersion: gateway.networking.k8s.io/v1
kind: ReferenceGrant
metadata: { name: stalls, namespace: bakery }
spec:
  from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: bakery }]
  to: [{ group: "", kind: Service, name: till }]
END
