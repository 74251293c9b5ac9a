kubectl patch serviceaccount default -n station -p '{"automountServiceAccountToken":false}'
kubectl rollout restart deployment kiosk -n station
