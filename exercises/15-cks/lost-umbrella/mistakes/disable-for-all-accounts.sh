# catches: board
# message: board-needs-it
kubectl patch serviceaccount default -n station -p '{"automountServiceAccountToken":false}'
kubectl rollout restart deployment kiosk -n station
sleep 5
kubectl patch serviceaccount board -n station -p '{"automountServiceAccountToken":false}'
