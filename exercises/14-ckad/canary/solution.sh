sed '/^---/,$d; s/name: kiosk /name: kiosk-evening /; s/morning/evening/g; s/replicas: 8/replicas: 2/' scene/kiosk.yaml > evening.yaml
kubectl patch deployment kiosk -p '{"spec":{"replicas":6,"strategy":{"rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
kubectl apply -f evening.yaml
kubectl rollout status deployment kiosk-evening
sleep 5
