# catches: no-token
# message: has-token
kubectl patch serviceaccount default -n shop -p '{"automountServiceAccountToken":false}'
