# catches: kiosk
# message: has-token
kubectl patch serviceaccount default -n station -p '{"automountServiceAccountToken":false}'
