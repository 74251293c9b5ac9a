kubectl patch serviceaccount default -n shop -p '{"automountServiceAccountToken":false}'
kubectl rollout restart deployment storefront -n shop
