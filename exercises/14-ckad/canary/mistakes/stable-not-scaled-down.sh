# catches: share
# message: not-two
sed '/^---/,$d; s/name: kiosk /name: kiosk-evening /; s/morning/evening/g; s/replicas: 8/replicas: 2/' scene/kiosk.yaml > evening.yaml
kubectl apply -f evening.yaml
