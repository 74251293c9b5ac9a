# catches: kiosk
# says: has-token
kubectl patch serviceaccount default -n station -p '{"automountServiceAccountToken":false}'
