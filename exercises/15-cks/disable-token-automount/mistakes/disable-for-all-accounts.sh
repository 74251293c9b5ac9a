# catches: keep-token
# message: token-missing
kubectl patch serviceaccount default -n shop -p '{"automountServiceAccountToken":false}'
kubectl rollout restart deployment storefront -n shop
sleep 5
kubectl patch serviceaccount order-operator -n shop -p '{"automountServiceAccountToken":false}'
